/** ZooKeeper's metadata and options, for forms and links. */
import type { SystemInfo } from "../contract/config.ts";
import { RELEASES } from "./core/releases.ts";

declare module "../contract/config.ts" {
  interface LabSetup {
    /** The sequence number of the first node under the locks' root. */
    readonly sequenceFrom?: number;
  }
}

export const ABOUT_ZOOKEEPER = {
  name: "ZooKeeper",
  releases: RELEASES,
  // ZooKeeper's reads are local, and its trace does not tie a response to a log entry.
  raft: { unchecked: ["linearizable-read", "acknowledged-write"] },
  switches: [],
  picture: { part: "zookeeper", suitsAnyLock: false },
} as const satisfies SystemInfo;
