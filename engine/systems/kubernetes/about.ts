/** What forms and links know of Kubernetes. */
import type { About } from "../contract/config.ts";

export const ABOUT_KUBERNETES = {
  name: "Kubernetes",
  releases: ["1.34.3"],
  raft: { unchecked: [] },
  switches: [],
} as const satisfies About;
