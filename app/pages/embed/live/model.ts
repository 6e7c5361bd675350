/** The decisions of a live embed that need neither an engine nor a document. */
import { type Command, type Micros, type ProcessId, SPARE_TERMINALS, terminalsOf } from "../../../../engine/index.ts";
import type { CaseOutcome } from "../../../../engine/api/catalogue.ts";
import { submission } from "../../../playback/live/submit.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { RunState } from "../../../playback/store/run-state.ts";
import { hasConsequences, isStepping, showsLayers } from "../../../playback/store/selectors.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import type { PauseReason } from "../content.ts";
import { canType, type EmbedOptions, stackOf, wantsStack } from "../options.ts";

/** The times count from the run's origin. */
export function marksOf(outcome: CaseOutcome | null): ReadonlyMap<Mark, Micros> {
  const marks = new Map<Mark, Micros>([["start", 0]]);
  const overlap = outcome?.account.overlaps[0]?.from;
  if (typeof overlap === "number") marks.set("overlap", overlap);
  if (outcome !== null && !outcome.isEndless) marks.set("verdict", outcome.endsAt);
  return marks;
}

/** Whether the reader has picked another lock in place of the embedded story. */
export function isReplaced({ status, story }: RunState, embedded: string | undefined): boolean {
  return status === "open" && story === undefined && embedded !== undefined;
}

/**
 * An embed opens still, where a fault would seem to do nothing. So the fault plays it, unless the reader has paused it.
 * @param pausedBy set if the embed has paused itself
 */
export function playsAfter(command: Command, state: RunState, pausedBy: PauseReason | null): boolean {
  return hasConsequences(command) && !isStepping(state) && (state.wasPaused !== true || pausedBy !== null);
}

/** Until the run has opened, only the options can tell. */
export function embedsStack(state: RunState, options: EmbedOptions): boolean {
  return state.status === "opening" ? wantsStack(options) : showsLayers(state);
}

/** The command for a host's `run` request. Terminals count from 1, and the default is the first free one. */
export function consoleCommand(view: Mirror, first: ProcessId, typed: string, terminal: number | undefined): Command {
  const text = typed.replace(/\r?\n$/, "");
  if (terminal === undefined) return submission(view, first, text);
  return { type: "console", client: SPARE_TERMINALS[terminal - 2] ?? first, input: { do: "paste", text } };
}

/** A `^C` frees a terminal, and a watch that is running already needs none. */
export function lacksTerminalFor({ etcd, clients }: Mirror, text: string): boolean {
  const all = etcd === null ? [] : terminalsOf(etcd);
  const unfree = all.filter(
    ({ id, blocksSince }) => blocksSince !== undefined || clients.get(id)?.liveness !== "running",
  );
  const running = unfree.map(({ lines }) => lines.findLast(({ stream }) => stream === "typed")?.text.trim());
  const line = text.trim().replace(/^\$ /, "");
  const needsNone = line.startsWith("^C") || (/\bwatch\b/.test(line) && running.includes(line));
  return unfree.length > SPARE_TERMINALS.length && !needsNone;
}

/** The console if the reader may type, or else its output if there is any. */
export function terminalsPanelOf(
  options: EmbedOptions,
  terminals: readonly { readonly lines: readonly unknown[] }[],
): "console" | "output" | null {
  if (canType(options) && terminals.length > 0) return "console";
  return terminals.every(({ lines }) => lines.length === 0) ? null : "output";
}

/** The query or fragment that opens the embedded run on the site. */
export function fullPagePath(options: EmbedOptions): string {
  const named = ["story", "sandbox", "stack", "seed", "members", "timing", "timers", "rules", "services"] as const;
  const values = { ...options, stack: stackOf(options) };
  const query = named.flatMap((name) => (values[name] === undefined ? [] : `${name}=${values[name]}`)).join("&");
  return options.link?.replace(/^[^#]*#?/, "#") ?? `?${query || "sandbox"}`;
}
