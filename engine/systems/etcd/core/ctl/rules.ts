/**
 * Behaviour that differs between etcdctl releases, each with the release that introduced it. Backports are not listed.
 * `../releases.ts` does the same for the server.
 */
import { type IntroducedIn, rulesFrom } from "../../../../base/releases.ts";

const INTRODUCED_IN = {
  // ── commands and flags ──
  /** `get --count-only`. */
  countOnly: ["3.5.0"],
  /** `get --min-mod-rev` and its like. */
  revisionBounds: ["3.6.0"],
  /** `get --stream`. */
  getStreams: ["3.7.0"],
  /** `del` of a range warns and waits, unless `--range` says that it is meant. */
  rangeDeleteWarns: ["3.6.0"],
  /** `watch --progress-notify`. */
  progressNotify: ["3.5.0"],
  /** `auth status`. */
  authStatus: ["3.5.0"],
  /** `downgrade`. */
  downgrade: ["3.6.0"],
  /** The list of members is read through the quorum. */
  membersByQuorum: ["3.5.0"],
  /** `member list --consistency`. */
  memberConsistency: ["3.6.0"],
  /** `--max-request-bytes` and `--max-recv-bytes`. */
  sizeLimits: ["3.6.0"],
  /** `--auth-jwt-token`. */
  givenToken: ["3.7.0"],
  /** `make-mirror --dest-user`. */
  mirrorLogsIn: ["3.5.0"],
  /** `make-mirror --rev` and `--max-txn-ops`. */
  mirrorFromRevision: ["3.6.0"],
  /** `completion` is one command of the tool's own, instead of cobra's family. */
  ownCompletion: ["3.6.0"],
  /** `migrate` from API 2 is gone. */
  noMigrate: ["3.5.0"],

  // ── files ──
  /** There is etcdutl. */
  etcdutl: ["3.5.0"],
  /** Only etcdutl works on files: `snapshot status`, `snapshot restore` and `defrag --data-dir` have left etcdctl. */
  filesLeftToEtcdutl: ["3.6.0"],
  /** `snapshot save` and `snapshot status` tell the version of the storage. */
  snapshotVersion: ["3.6.0"],
  /** `snapshot status` counts the keys that are there, instead of all that is stored. */
  liveKeysCounted: ["3.6.0"],
  /** A snapshot may be restored into a folder that is there, if that is empty. */
  restoresIntoEmpty: ["3.5.0"],

  // ── behaviour ──
  /** A word in single quotes is taken whole in `txn` and `watch -i`. */
  singleQuotesWhole: ["3.6.9"],
  /** A member is not healthy while an alarm is raised. */
  alarmIsUnhealthy: ["3.5.0"],
  /** Each endpoint is asked by a client of its own, and the list of members under the user's name. */
  clientPerEndpoint: ["3.6.0"],
  /** No connection is opened before the first call. */
  connectsLazily: ["3.7.0"],
  /** The URL of a Unix socket needs no port, and may have a path. */
  socketPaths: ["3.6.0"],

  // ── output ──
  /** Healthy endpoints are printed on standard output. */
  healthyOnStdout: ["3.5.0"],
  /** `defrag` tells how long it took. */
  defragTimed: ["3.6.0"],
  /** `member add` says "as learner". */
  learnerNamed: ["3.6.0"],
  /** `member promote` has other formats than simple; before, the tool broke down over them. */
  promoteInAllFormats: ["3.6.0"],
  /** `endpoint status` has columns for storage, quota and downgrade, `endpoint hashkv` for its revision. */
  moreColumns: ["3.6.0"],
  /** `-w fields` writes ids as `--hex` says. */
  hexInFields: ["3.6.0"],
  /** `-w fields` leaves out a revision that is none. */
  noZeroRevision: ["3.6.0"],
  /** `endpoint status -w fields` tells the term once. */
  termPrintedOnce: ["3.7.0"],
  /** `member … -w json` writes ids as `--hex` says. */
  hexInJson: ["3.7.0"],
  /** The parts of a transaction have their names of the protocol in JSON. */
  txnPartsAsInProto: ["3.5.0"],
  /** A list of no endpoints is `null` in JSON. */
  noEndpointsAreNull: ["3.6.0"],
  /** A watch's answer has its `CancelReason` in JSON. */
  cancelReasonShown: ["3.7.0"],
  /** Messages are those of Google's protobuf: their text form is another, and a header may be missing. */
  googleProtobuf: ["3.7.0"],
  /** Tables are drawn with lines, and no cell is wrapped. */
  linedTables: ["3.7.0"],

  // ── words ──
  /** Errors are reworded and logged as JSON, since the tool is a module of its own. */
  ownModule: ["3.5.0"],
  /** Help has examples, and says more of some flags. */
  fullerHelp: ["3.6.0"],
  /** Help has cobra's layout, with commands in groups; `options` shows the global flags. */
  groupedHelp: ["3.7.0"],
} as const satisfies IntroducedIn;

export type ToolRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

export const toolRulesOf: (release: string) => ToolRules = rulesFrom(INTRODUCED_IN);

/** Items of a list that only some releases have. */
export const when = <T>(rule: boolean, ...items: readonly T[]): readonly T[] => (rule ? items : []);
