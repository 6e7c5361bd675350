/** Kubernetes's metadata, for forms and links. */
import type { SystemInfo } from "../contract/config.ts";

export const ABOUT_KUBERNETES = {
  name: "Kubernetes",
  releases: ["1.34.3"],
  raft: { unchecked: [] },
  switches: [],
  picture: { part: "etcd", suitsAnyLock: true },
} as const satisfies SystemInfo;
