/**
 * Behaviour that differs between etcdctl releases, each with the release that introduced it. Backports are not listed.
 * `../releases.ts` does the same for the server.
 */
import { type IntroducedIn, rulesFrom } from "../../../../base/releases.ts";

const INTRODUCED_IN = {
  // ── commands and flags ──
  /** `get --count-only`. */
  countOnly: ["3.5.0"],
  /** `get --min-mod-rev` and the other revision filters. */
  revisionBounds: ["3.6.0"],
  /** `get --stream`. */
  getStreams: ["3.7.0"],
  /** `del` of a range warns and waits, unless `--range` confirms it. */
  rangeDeleteWarns: ["3.6.0"],
  /** `watch --progress-notify`. */
  progressNotify: ["3.5.0"],
  /** `auth status`. */
  authStatus: ["3.5.0"],
  /** `downgrade`. */
  downgrade: ["3.6.0"],
  /** `member list` is a linearizable read. */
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
  /** The tool has its own `completion` command, instead of cobra's command group. */
  ownCompletion: ["3.6.0"],
  /** The `migrate` command for v2 data is removed. */
  noMigrate: ["3.5.0"],

  // ── files ──
  /** etcdutl exists. */
  etcdutl: ["3.5.0"],
  /** Only etcdutl works on files: `snapshot status`, `snapshot restore` and `defrag --data-dir` have left etcdctl. */
  filesLeftToEtcdutl: ["3.6.0"],
  /** `snapshot save` and `snapshot status` print the storage version. */
  snapshotVersion: ["3.6.0"],
  /** `snapshot status` counts live keys, instead of all stored records. */
  liveKeysCounted: ["3.6.0"],
  /** A snapshot can be restored into an existing empty directory. */
  restoresIntoEmpty: ["3.5.0"],

  // ── behaviour ──
  /** `txn` and `watch -i` do not truncate single-quoted words. */
  singleQuotesWhole: ["3.6.9"],
  /** A member is not healthy while an alarm is raised. */
  alarmIsUnhealthy: ["3.5.0"],
  /** Each endpoint gets its own client, and the member list is fetched with the user's credentials. */
  clientPerEndpoint: ["3.6.0"],
  /** No connection is opened before the first call. */
  connectsLazily: ["3.7.0"],
  /** The URL of a Unix socket needs no port, and may have a path. */
  socketPaths: ["3.6.0"],

  // ── output ──
  /** Healthy endpoints are printed on standard output. */
  healthyOnStdout: ["3.5.0"],
  /** `defrag` prints its duration. */
  defragTimed: ["3.6.0"],
  /** `member add` prints "as learner". */
  learnerNamed: ["3.6.0"],
  /** `member promote` supports formats other than simple. Earlier releases panic on them. */
  promoteInAllFormats: ["3.6.0"],
  /** `endpoint status` has columns for storage, quota and downgrade, `endpoint hashkv` for its revision. */
  moreColumns: ["3.6.0"],
  /** `-w fields` honours `--hex` for IDs. */
  hexInFields: ["3.6.0"],
  /** `-w fields` omits a revision of 0. */
  noZeroRevision: ["3.6.0"],
  /** `endpoint status -w fields` prints the term only once. */
  termPrintedOnce: ["3.7.0"],
  /** `member … -w json` honours `--hex` for IDs. */
  hexInJson: ["3.7.0"],
  /** JSON output uses the .proto (snake_case) names for a transaction's responses. */
  txnPartsAsInProto: ["3.5.0"],
  /** An empty endpoint list is `null` in JSON. */
  noEndpointsAreNull: ["3.6.0"],
  /** JSON watch responses include `CancelReason`. */
  cancelReasonShown: ["3.7.0"],
  /** Messages use Google's protobuf library: the text format differs, and a header may be missing. */
  googleProtobuf: ["3.7.0"],
  /** Tables are drawn with lines, and no cell is wrapped. */
  linedTables: ["3.7.0"],

  // ── messages and help ──
  /** The tool is a separate Go module; its errors are reworded and logged as JSON. */
  ownModule: ["3.5.0"],
  /** Help includes examples, and longer descriptions of some flags. */
  fullerHelp: ["3.6.0"],
  /** Help has cobra's layout, with commands in groups; `options` shows the global flags. */
  groupedHelp: ["3.7.0"],
} as const satisfies IntroducedIn;

export type ToolRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

export const toolRulesOf: (release: string) => ToolRules = rulesFrom(INTRODUCED_IN);

/** Returns `items` if the release has the rule, and otherwise an empty list. */
export const when = <T>(rule: boolean, ...items: readonly T[]): readonly T[] => (rule ? items : []);
