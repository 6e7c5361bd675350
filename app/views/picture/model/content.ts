/** What a system gives the picture to say, with several wordings for each text. The faces decide how that looks. */
import type { Ballot, Candidacy, ProcessId, RunningSync } from "../../../../engine/index.ts";
import type { MemberLook } from "../../stage/cluster/model.ts";
import type { KeyModel, LeaseModel } from "./key-model.ts";
import type { GlyphName } from "../marks/glyphs.ts";
import type { TimeSpan } from "../marks/marks.ts";
import type { Wordings } from "../marks/text-fit.ts";

export type Tone = "neutral" | "asking" | "danger";

export interface MemberContent {
  readonly id: ProcessId;
  /** `neutral` is a running server without an election timer. `unstarted` was added, and has never run since. */
  readonly look: MemberLook | "pre-vote" | "neutral" | "removed" | "unstarted";
  /** Its disc is square, whatever its look. */
  readonly isLearner?: boolean;
  readonly role: string;
  /** Null where the picture shows no terms. */
  readonly term: number | null;
  /** The accessible name. */
  readonly label: string;
  /** It runs, and reaches neither a quorum nor a leader that has one. */
  readonly isAlone: boolean;
  readonly note: { readonly wordings: Wordings; readonly tone: Tone } | null;
  /** Its election, until shortly after the result. */
  readonly candidacy: Candidacy | null;
  /** Granted votes come first, then refusals, and then those without an answer. */
  readonly tally: readonly Ballot[];
  /** Its election timer, from the first heartbeat that it has missed. Until then, its ring is full. */
  readonly draining: TimeSpan | null;
  readonly count: Count | null;
  /** Its slow fsync, which takes the place of its note. */
  readonly sync?: RunningSync;
}

/** At the end of a lane. */
export interface Count {
  readonly figure: Wordings;
  readonly what: Wordings;
  readonly tone: Tone;
}

export interface EntryWords {
  readonly verb: Wordings;
  readonly glyph: GlyphName | null;
  /** A client's letter, or a key's name. */
  readonly name: string;
}

export interface CellContent extends EntryWords {
  /** The entry's id. */
  readonly id: string;
  readonly index: number;
  /** It chooses the colour. Where there are no terms, it counts the primaries. */
  readonly term: number;
  /** Colour never stands alone, so the first visible entry of each term names it. */
  readonly namesTerm: boolean;
  /** A write that may yet be lost is dashed. */
  readonly isSolid: boolean;
  /** It has its term's colour even while it is dashed, as in the Raft paper. */
  readonly isTinted?: boolean;
  /** In a log that is behind: how far the entry has come, and whether the next one has come less far. */
  readonly stage?: "applied" | "stored" | "received" | undefined;
  readonly endsStage?: boolean;
  /** The real system has no such entry. */
  readonly isDimmed?: boolean;
  /** A tick for a transaction that changed a key, and a cross for any entry that changed nothing. */
  readonly outcome: "tick" | "cross" | null;
  /** The accessible name. */
  readonly label: string;
}

export interface LogContent {
  readonly id: ProcessId;
  /** The accessible name. */
  readonly label: string;
  readonly cells: readonly CellContent[];
  /** The index in its first column. Default: that of the other logs. */
  readonly first?: number;
  /** The number of columns whose entries are in a snapshot. */
  readonly snapshot: number;
  /** The number of columns up to the log's end. */
  readonly filled: number;
  /** The number of columns before the commit bar. Null if it is out of sight, or the member is down. */
  readonly barAt: number | null;
  /** In a log that is behind: how many of the leader's entries it has not received, and the last one's index. */
  readonly missing?: { readonly count: number; readonly upTo: number } | undefined;
  /** Says where a log ends that has no visible entry. */
  readonly note: Wordings;
}

export interface LeaseContent {
  readonly lease: LeaseModel | null;
  readonly left: Wordings;
  /** The time over which its bar drains. Null while nobody counts it down. */
  readonly draining: TimeSpan | null;
}

export interface KeyContent extends KeyModel, LeaseContent {
  /** `deleted`: the shown cause has just deleted it. `lease`: only a lease, which has no key. */
  readonly is: "key" | "deleted" | "lease";
  /** Its owner's letter. Empty for a key that is nobody's. */
  readonly letter: string;
  /** Empty for a key that is called after its owner. */
  readonly ownName: string;
  /** It stands beside the name. */
  readonly remark: Wordings;
  /** The name of the time that its bar shows. */
  readonly timer: Wordings;
  /** The accessible name. */
  readonly label: string;
}

export interface ComparisonContent {
  readonly client: ProcessId;
  readonly text: string;
  readonly actual: string | null;
  /** The operations that did not run. */
  readonly skipped: readonly string[];
}

export interface StoreContent {
  readonly form: "queue" | "single" | "list";
  readonly keys: readonly KeyContent[];
  readonly deleted: readonly KeyContent[];
  /** The leases that have no key. */
  readonly leases: readonly KeyContent[];
  /** For the tab of the bay. */
  readonly holder: Wordings;
  readonly about: Wordings;
  /** Stands in the place of the queue that a lock with one key does not have. */
  readonly watchers: string;
  /** Takes that place for a while, if the log ends with a transaction that failed. */
  readonly comparison: ComparisonContent | null;
}

export interface TokenWords {
  readonly look: "cause" | "answer" | "expiry" | "vote" | "pre-vote" | "refusal" | "heartbeat";
  readonly glyph: GlyphName | null;
  readonly text: string;
}

/** It leads from `from` to `to`: the way of a vote, of heartbeats, or the only way that is cut. `silent`: the leader waits for its disk. */
export interface LinkState {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly look: "idle" | "wire" | "broken" | "leads" | "silent" | "asks" | "votes" | "down" | "cut" | "one-way";
  /** The vote on it has been counted. */
  readonly hasTick?: boolean;
  /** The trace is delivering heartbeats along it. */
  readonly hasHeartbeats?: boolean;
}

export const EMPTY_STORE: StoreContent = {
  form: "list",
  keys: [],
  deleted: [],
  leases: [],
  holder: [],
  about: [],
  watchers: "",
  comparison: null,
};
