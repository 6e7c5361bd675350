/** The names and categories of etcd's event log notes. The type checker requires a string for each in `en.ts`. */
import type { NoteCategories } from "../../bus/note-category.ts";

export const ETCD_NOTES = {
  "etcd-alarm": "news",
  "etcd-lease-expired": "news",
  "etcd-lease-extended": "news",
  "etcd-member-added": "news",
  "etcd-member-learner-added": "news",
  "etcd-member-promoted": "news",
  "etcd-member-removed": "news",
  "etcd-member-updated": "news",
  "etcd-watch-cancelled": "news",
} as const satisfies NoteCategories;
