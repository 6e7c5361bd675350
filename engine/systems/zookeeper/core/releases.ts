/** The ZooKeeper releases that can be simulated, and the named rules in which they differ (`base/releases.ts`). */
import { type IntroducedIn, rulesFrom } from "../../../base/releases.ts";

/** The exact releases that can be simulated. The default is the newest. */
export const RELEASES = ["3.9.6", "3.8.0"] as const;
export type ZkRelease = (typeof RELEASES)[number];
export const NEWEST: ZkRelease = RELEASES[0];

const INTRODUCED_IN = {
  /** `exists` needs read permission on the node (ZOOKEEPER-2590). */
  existsGuarded: ["3.8.4", "3.9.2"],
  /**
   * A client's watches of different modes on one path coexist; before, the latest replaced the other (ZOOKEEPER-4466).
   */
  watchModesCoexist: ["3.9.0"],
  /** `removeWatches` removes only the given mode, which may be a persistent one (ZOOKEEPER-4471, ZOOKEEPER-4472). */
  watchesRemovedByMode: ["3.9.0"],
  /** A `create2` inside a `multi` returns its Stat, as creating a container or TTL node does in every release. */
  createInMultiReturnsStat: ["3.8.2", "3.9.0"],
  /** Watches re-registered after a reconnect do not fire for nodes that the client may not read. */
  setWatchesGuarded: ["3.9.6"],
} as const satisfies IntroducedIn;

export type ZkRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

/** The rules that apply to a release. */
export const rulesOf: (release: string) => ZkRules = /* @__PURE__ */ rulesFrom(INTRODUCED_IN);
