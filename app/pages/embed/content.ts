/**
 * What an embed adds to a `Playback`: its view, its poster, and the named marks of the protocol. `story/` does this for a
 * story with scenes, and `live/` for any other run.
 */
import type { ReactNode } from "react";
import type { Playback } from "../../playback/playback.ts";
import type { StageEventMap, Mark, Refusal } from "../../sdk/protocol.ts";
import type { Command } from "../../../engine/index.ts";

export type PauseReason = StageEventMap["paused"]["why"];

export interface ContentStatus {
  readonly step: StageEventMap["step"] | null;
  readonly control?: StageEventMap["control"];
  /** Set if the run has a reason of its own to be paused. */
  readonly stopped: PauseReason | null;
  readonly verdict: string | null;
  readonly violation: string | null;
  readonly failed: string | null;
}

/** A request that cannot be carried out throws `RequestError`. */
export interface EmbedContent {
  readonly playback: Playback;
  readonly view: ReactNode;
  /** False once the host has sent as many commands as this run accepts. */
  readonly acceptsCommands: boolean;
  about(): Omit<StageEventMap["ready"], "version">;
  status(): ContentStatus;
  /** Shows the poster frame that the options ask for. */
  showPoster(): Promise<void>;
  /** Makes the run available without leaving the poster. */
  load(): Promise<void>;
  begin(): Promise<void>;
  play(): void;
  next(): Promise<unknown>;
  back(): Promise<unknown>;
  seek(to: Mark, plays: boolean): Promise<void>;
  close(): void;
  /** Only a live run has it. Rejects if the run has no console. */
  commandToRun?(text: string, terminal: number | undefined): Promise<Command>;
  /** Whether these lines cannot run until a command is stopped. */
  lacksTerminalFor?(text: string): boolean;
}

/** Each command reruns a story's whole simulation. */
export const COMMANDS_MAX = 100;

export class RequestError extends Error {
  readonly refusal: Refusal;

  constructor({ rule, ...figures }: { readonly rule: Refusal["rule"]; readonly [detail: string]: unknown }) {
    super(rule);
    this.refusal = { rule, figures };
  }
}
