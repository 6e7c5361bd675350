/** The view model of a terminal's transcript. */
import type { ConsoleLine } from "../../../../engine/index.ts";

interface TranscriptLine extends Pick<ConsoleLine, "n" | "stream" | "text"> {
  /** Replaces the transcript's prompt. */
  readonly prompt?: string | undefined;
}

export interface TranscriptModel {
  readonly lines: readonly TranscriptLine[];
  /** The lines from this number on are highlighted. Default: those of the last command. */
  readonly highlightFrom?: number | undefined;
  /** A command is waiting for its response. */
  readonly isBusy: boolean;
  /** Shown before each command. Default: "$ " */
  readonly prompt?: string;
}

/** The lines of a table scroll sideways instead of wrapping. */
export const isTableLine = (text: string): boolean => /^[+|┌├│└]/.test(text);
