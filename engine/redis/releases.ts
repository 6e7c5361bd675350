/** The releases of Redis that a server here can be, and the rules that tell them apart (`base/releases.ts`). */
import { type BroughtBy, rulesFrom } from "../base/releases.ts";

/** Each is exactly one release. The newest is the default. */
export const RELEASES = ["8.8.0", "7.0.15"] as const;
export type Release = (typeof RELEASES)[number];
export const NEWEST: Release = RELEASES[0];

const BROUGHT_BY = {
  // ── commands ──
  /** SET and DELEX compare the value first when asked to (IFEQ, IFNE, IFDEQ, IFDNE); DIGEST gives what the last two take. */
  valueConditions: ["8.4.0"],
} as const satisfies BroughtBy;

export type Rules = Readonly<Record<keyof typeof BROUGHT_BY, boolean>>;

/** Which rules a release keeps. */
export const rulesOf: (release: string) => Rules = /* @__PURE__ */ rulesFrom(BROUGHT_BY);
