/** The releases of ZooKeeper that a server here can be, and the rules that tell them apart (`base/releases.ts`). */
import { type BroughtBy, rulesFrom } from "../base/releases.ts";

/** Each is exactly one release. The newest is the default. */
export const RELEASES = ["3.9.6", "3.8.0"] as const;
export type Release = (typeof RELEASES)[number];
export const NEWEST: Release = RELEASES[0];

const BROUGHT_BY = {
  /** `exists` needs the right to read the node (ZOOKEEPER-2590). */
  existsGuarded: ["3.8.4", "3.9.2"],
} as const satisfies BroughtBy;

export type Rules = Readonly<Record<keyof typeof BROUGHT_BY, boolean>>;

/** Which rules a release keeps. */
export const rulesOf: (release: string) => Rules = /* @__PURE__ */ rulesFrom(BROUGHT_BY);
