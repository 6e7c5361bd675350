/**
 * The Redis releases that can be simulated, and their rules. A rule is a flag for one behaviour that differs between
 * releases (see `base/releases.ts`).
 */
import { type IntroducedIn, rulesFrom } from "../../../base/releases.ts";

/** Each entry is an exact version. The newest is the default. */
export const RELEASES = ["8.8.0", "7.0.15"] as const;
export type RedisRelease = (typeof RELEASES)[number];
export const NEWEST: RedisRelease = RELEASES[0];

const INTRODUCED_IN = {
  // ── commands ──
  /** SET and DELEX accept value conditions (IFEQ, IFNE, IFDEQ, IFDNE). DIGEST returns the hash for the last two. */
  valueConditions: ["8.4.0"],
  /**
   * WAITAOF waits for local and replica fsyncs. To support it, the replication offset advances even without replicas.
   */
  waitAof: ["7.2.0"],
  /** A blocked pop runs again when a key is ready, so it tries its keys in order instead of taking the ready one. */
  blockedPopsRerun: ["7.2.0"],
  /** MSETEX sets several keys with a shared expiry and condition. */
  msetex: ["8.4.0"],
  /** HGETDEL returns and deletes hash fields. */
  hgetdel: ["8.0.0"],
  /** CLIENT supports SETINFO, which client libraries send on connecting, and NO-TOUCH. */
  clientSetInfo: ["7.2.0"],
  /** ZRANK takes WITHSCORE. */
  rankWithScore: ["7.2.0"],
  /** HSCAN takes NOVALUES. */
  scanWithoutValues: ["7.4.0"],
  /** BITOP has DIFF, DIFF1, ANDOR and ONE. */
  moreBitOperations: ["8.2.0"],
  /** Unions and intersections take AGGREGATE COUNT. */
  aggregateCount: ["8.8.0"],

  // ── data ──
  /** SET with an expiry in the past deletes the key; before, it wrote an expired key. */
  pastSetDeletes: ["8.8.0"],
  /** Doubles use the shortest form that round-trips: 0.1, not 0.10000000000000001. */
  shortestDoubles: ["7.2.0"],
  /** Small lists and sets are listpacks. LSET then reads only the low 32 bits of its index. */
  smallCollectionsPacked: ["7.2.0"],
  /** Keyspace events `overwritten` and `type_changed` (classes o and c). */
  overwriteEvents: ["8.2.0"],
  /** `notify-keyspace-events` accepts the class letters for arrays and hash fields. */
  subkeyEventLetters: ["8.8.0"],

  // ── refusals ──
  /** A timeout or a rank that would overflow is refused as out of range. */
  overflowsRefused: ["7.2.0"],
  /** An LREM count that would overflow is refused as out of range. */
  removalCountChecked: ["7.4.0"],
  /** BITCOUNT and BITPOS check their arguments before they look for the key. */
  bitRangeCheckedFirst: ["7.4.0"],
  /** The error for an unknown command without arguments omits the argument list. */
  bareUnknownCommand: ["8.6.0"],

  // ── scripts ──
  /** Scripts may call blocking pops and WAIT, which then return immediately. */
  blockingInScripts: ["7.2.0"],
  /** Tracking records the keys that a script reads; earlier releases record the keys passed to the script. */
  scriptReadsTracked: ["7.2.0"],
  /** Scripts have `os.clock`. */
  osClock: ["7.4.0"],
  /** `cjson` can mark decoded arrays, so that an empty array is encoded as `[]` again. */
  jsonArraysMarked: ["8.4.0"],
  /** The error for an invalid `redis.log` level says "log level" instead of "debug level". */
  logLevelNamed: ["7.4.0"],
  /** The arity error of `redis.set_repl` asks for one argument; earlier releases ask for two. */
  setReplCountsRight: ["7.2.0"],

  // ── the server ──
  /** The vector set module is built in: HELLO lists it, and it uses up one client ID. */
  vectorSetModule: ["8.0.0"],
  /** ACL LIST shows `sanitize-payload` for the default user. */
  sanitizePayloadShown: ["7.2.0"],
} as const satisfies IntroducedIn;

export type RedisRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

/** Returns the rules of a release. */
export const rulesOf: (release: string) => RedisRules = /* @__PURE__ */ rulesFrom(INTRODUCED_IN);
