/** The releases of ZooKeeper that a server here can be, and the rules that tell them apart (`base/releases.ts`). */
import { type IntroducedIn, rulesFrom } from "../../../base/releases.ts";

/** Each is exactly one release. The newest is the default. */
export const RELEASES = ["3.9.6", "3.8.0"] as const;
export type ZkRelease = (typeof RELEASES)[number];
export const NEWEST: ZkRelease = RELEASES[0];

const INTRODUCED_IN = {
  /** `exists` needs the right to read the node (ZOOKEEPER-2590). */
  existsGuarded: ["3.8.4", "3.9.2"],
  /** A client's watches of different modes on one path stand side by side; before, the last took the other's place (4466). */
  watchModesCoexist: ["3.9.0"],
  /** `removeWatches` takes only the mode that it names, and can name the persistent ones (4471, 4472). */
  watchesRemovedByMode: ["3.9.0"],
  /** A `create2` within a `multi` is answered with its stat, as containers and nodes with a ttl always were. */
  createInMultiReturnsStat: ["3.8.2", "3.9.0"],
  /** Watches re-registered after a reconnect do not fire for nodes that the client may not read. */
  setWatchesGuarded: ["3.9.6"],
} as const satisfies IntroducedIn;

export type ZkRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

/** Which rules a release keeps. */
export const rulesOf: (release: string) => ZkRules = /* @__PURE__ */ rulesFrom(INTRODUCED_IN);
