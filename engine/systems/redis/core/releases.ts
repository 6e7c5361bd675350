/** The releases of Redis that a server here can be, and the rules that tell them apart (`base/releases.ts`). */
import { type IntroducedIn, rulesFrom } from "../../../base/releases.ts";

/** Each is exactly one release. The newest is the default. */
export const RELEASES = ["8.8.0", "7.0.15"] as const;
export type RedisRelease = (typeof RELEASES)[number];
export const NEWEST: RedisRelease = RELEASES[0];

const INTRODUCED_IN = {
  // ── commands ──
  /** SET and DELEX compare the value first when asked to (IFEQ, IFNE, IFDEQ, IFDNE); DIGEST gives what the last two take. */
  valueConditions: ["8.4.0"],
  /** WAITAOF waits for fsyncs, here and on replicas. For that the offset counts commands while nobody follows. */
  waitAof: ["7.2.0"],
  /** MSETEX sets several keys with one time and one condition. */
  msetex: ["8.4.0"],
  /** HGETDEL takes fields out of a hash. */
  hgetdel: ["8.0.0"],
  /** CLIENT SETINFO, which libraries send first, and NO-TOUCH. */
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
  /** `notify-keyspace-events` takes letters for arrays and for fields of hashes. */
  subkeyEventLetters: ["8.8.0"],

  // ── refusals ──
  /** A timeout or a rank that would overflow is refused as out of range. */
  overflowsRefused: ["7.2.0"],
  /** So is the count of LREM. */
  removalCountChecked: ["7.4.0"],
  /** BITCOUNT and BITPOS check their arguments before they look for the key. */
  bitRangeCheckedFirst: ["7.4.0"],
  /** The error for an unknown command without arguments omits the argument list. */
  bareUnknownCommand: ["8.6.0"],

  // ── scripts ──
  /** Scripts may call blocking pops and WAIT, which answer at once there. */
  blockingInScripts: ["7.2.0"],
  /** Tracking remembers the keys that a script reads; before, those that it was given. */
  scriptReadsTracked: ["7.2.0"],
  /** Scripts have `os.clock`. */
  osClock: ["7.4.0"],
  /** `cjson` can mark the arrays that it reads, so that an empty one is written as `[]` again. */
  jsonArraysMarked: ["8.4.0"],
  /** `redis.log` calls a wrong level a log level, not a debug level. */
  logLevelNamed: ["7.4.0"],
  /** `redis.set_repl` says that it takes one argument; before, it said two. */
  setReplCountsRight: ["7.2.0"],

  // ── the server ──
  /** The module of vector sets is built in: HELLO names it, and it takes a number from the clients. */
  vectorSetModule: ["8.0.0"],
  /** ACL LIST shows that the default user's payloads are checked. */
  sanitizePayloadShown: ["7.2.0"],
} as const satisfies IntroducedIn;

export type RedisRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

/** Which rules a release keeps. */
export const rulesOf: (release: string) => RedisRules = /* @__PURE__ */ rulesFrom(INTRODUCED_IN);
