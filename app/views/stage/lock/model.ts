/** The view model of a lock's clients and shared file. Stories build it from a replay, and sandboxes from a live run. */
import type { LabClientView, ProcessId, ResourceWrite } from "../../../../engine/index.ts";

/** What is known about a client at one instant. An adapter leaves out the details that its page shows elsewhere. */
export interface ClientFacts extends Pick<LabClientView, "liveness" | "state" | "believes"> {
  /** The position in the servers' queue: 0 for the holder, and null if the client is not queued. */
  readonly place: number | null;
  /** Whether it has thought at any time that it held the lock. */
  readonly hasBelieved: boolean;
  /** Whole seconds until its lease expires. It is 0 once the TTL is up. */
  readonly secondsLeft?: number | null;
  /** Whole seconds since its lease was renewed. */
  readonly renewedAgo?: number | null;
  /** Whole seconds since its lease expired. */
  readonly expiredAgo?: number | null;
  /** The servers granted the lock, and then lost the record of it. */
  readonly isForgotten?: boolean;
  /** The client that it watches. */
  readonly watches?: ProcessId | null;
  /** It sent a write after its lease had expired. */
  readonly wroteLate?: boolean;
  /** The file refused its last write. */
  readonly wasRefused?: boolean;
  /** For an observer: what it sees, a crashed client that it still sees, and a live one that it does not. */
  readonly observed?: {
    readonly text: string;
    readonly dead?: ProcessId | undefined;
    readonly missed?: ProcessId | undefined;
  } | null;
  /** For a client that checks a version instead of locking: the value that it read, and the current value. */
  readonly counter?: { readonly read: string; readonly actual: string } | null;
}

/** What a client believes, and whether that is true. */
export type CardText = readonly [belief: string, truth: string];

export interface CardModel {
  readonly text: CardText;
  /** Whether the client's claim to the lock is true. Undefined if it makes no claim. */
  readonly isTrue: boolean | undefined;
  readonly isDown: boolean;
}

export type FileWrite = Pick<ResourceWrite, "client" | "taken" | "lostUpdate">;

export interface FileModel {
  /** The last accepted write. */
  readonly last: FileWrite | undefined;
  /** The write that a stale `last` overwrote. */
  readonly lost: FileWrite | undefined;
  readonly isFenced: boolean;
  /** The lowest token that a fenced file accepts. */
  readonly minToken: string | null;
}

/** The file's last accepted write, the update that it overwrote, and any write refused since. */
export function fileAfter<Write extends FileWrite>(writes: readonly Write[]) {
  const [last, before] = writes.filter(({ taken }) => taken).toReversed();
  return {
    last,
    lost: last?.lostUpdate === true ? before : undefined,
    refused: writes.at(-1) === last ? undefined : writes.at(-1),
  };
}

export interface TileModel {
  readonly id: ProcessId;
  readonly state: "holds" | "wrong" | "woken" | "waits" | "away" | "down";
  /** For screen readers, and as a tooltip. */
  readonly description: string;
  /** A number under the name. */
  readonly count?: number;
}
