/** The view model of a lock's clients and shared file. Both kinds of playback build it from the account. */
import type { ProcessId, ResourceWrite } from "../../../../engine/index.ts";

/** What a client believes, and whether that is true. */
export type CardText = readonly [belief: string, truth: string];

/** The usual things that a client says about its lock. */
export type Saying = "has" | "wants" | "waits" | "lost" | "done" | "nothing";

export interface Belief {
  /** Without quotation marks. */
  readonly words: string;
  readonly is: Saying | "crashed" | "other";
}

export interface CardModel {
  readonly text: CardText;
  /** Whether the client's claim to the lock is true. Undefined if it makes no claim. */
  readonly isTrue: boolean | undefined;
  readonly isDown: boolean;
}

export type FileWrite = Pick<ResourceWrite, "client" | "fate" | "count">;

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
  const [last, before] = writes.filter(({ fate }) => fate !== "refused").toReversed();
  return {
    last,
    lost: last?.fate === "stale" ? before : undefined,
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
