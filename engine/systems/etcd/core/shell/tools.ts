/** What a shell needs from its console. */
import type { Micros } from "../../../../base/units.ts";
import type { Bytes } from "../api/bytes.ts";
import type { Variables } from "./expand.ts";
import type { ConsoleMessage } from "./messages.ts";
import type { Stdin } from "./stdin.ts";

export type OutputStream = "stdout" | "stderr";

export interface ShellOutput {
  readonly write: (stream: OutputStream, text: Bytes) => void;
  readonly say: (notice: ConsoleMessage) => void;
  /** Echoes input: a complete command at the prompt, or a line read by a running or incomplete command. */
  readonly echo: (to: "prompt" | "command", text: string) => void;
}

/** The asynchronous programs that the console provides. */
export interface Tools {
  readonly has: (name: string) => boolean;
  /** The tool that has `word` as a subcommand, since the tool's name may be omitted. `loosely` accepts near misses. */
  readonly toolFor: (word: string, loosely: boolean) => string | null;
  /** A hint for a command written for another release. */
  readonly releaseHint: (name: string, args: readonly string[]) => ConsoleMessage | null;
  /** Whether etcdctl runs with these arguments until it is stopped. */
  readonly isEndless: (args: readonly string[]) => boolean;
  readonly clock: () => { readonly awake: Micros; readonly wall: Micros };
  /** Starts a tool. The console calls `onExit` when it exits. */
  readonly start: (tool: string, args: readonly string[], stdin: Stdin, env: Variables) => void;
  /** Starts a sleep. The console calls `onExit` when it is over. */
  readonly sleep: (span: Micros) => void;
  /** Extracts a command's input from a pasted transcript. */
  readonly typedInto: (
    args: readonly string[],
    text: string,
  ) => { readonly typed: string; readonly length: number } | null;
  /** Default values of variables that documentation commonly uses. */
  readonly preset: (name: string) => string | null;
}
