/** What a system and its lesson tell the folded picture, beyond the content of the usual one. */
import type { ProcessId } from "../../../../../engine/index.ts";
import type { Note } from "../lesson/notes.ts";
import type { KeyContent } from "../../model/content.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";

/** The number that decides who holds the lock, such as a revision. */
export interface KeyNumber {
  readonly label: Wordings;
  readonly text: string;
  /** The label is the start of the same name, so no space follows it. */
  readonly isSuffix?: boolean;
}

export interface Clock {
  /** With and without its unit. */
  readonly reading: Wordings;
  /** How far it is off. Empty if it is right. */
  readonly error: Wordings;
}

export interface Details {
  readonly numberOf: (scene: SceneContent, key: KeyContent) => KeyNumber | null;
  /** The most important comes first. */
  readonly cardNotes: (scene: SceneContent, client: ProcessId) => readonly Note[];
  /** Set for a key whose name is its content, as in a registry. */
  readonly nameOf?: (scene: SceneContent, key: KeyContent) => Note | null;
  readonly keyNotes?: (scene: SceneContent, key: KeyContent) => readonly Note[];
  /** Set if the lock depends on its clients' clocks. */
  readonly clockOf?: (scene: SceneContent, client: ProcessId) => Clock;
  /** The clients that watch a key without having one in the queue. */
  readonly watchersOf?: (scene: SceneContent, key: KeyContent) => readonly string[];
}
