/** Builds the command that solves a turn when the user presses "Show me". */
import type { Micros } from "../base/units.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import { activeLeader } from "./facts/server-state.ts";
import type { Replay } from "./replay.ts";
import type { UserTurn } from "./story.ts";

/** The command that "Show me" issues at this time. Null if it targets the leader and there is none. */
export function solutionOf({ solve }: UserTurn, replay: Replay, at: Micros): Command | null {
  if (typeof solve !== "string") return solve;
  const process = activeLeader(replay, at)?.id;
  if (process === undefined) return null;
  return solve === "cut-off" ? cutOff(process, replay) : { type: solve, process };
}

export function isSuggestedAction({ solve }: UserTurn, { type }: Command): boolean {
  return type === (typeof solve !== "string" ? solve.type : solve === "cut-off" ? "cut" : solve);
}

/** A command that partitions a process from every other server, in both directions. */
export function cutOff(
  id: ProcessId,
  { servers }: { readonly servers: readonly { readonly id: ProcessId }[] },
): Command {
  const others = servers.map((other) => other.id).filter((other) => other !== id);
  return {
    type: "cut",
    links: others.flatMap((other) => [
      { from: id, to: other },
      { from: other, to: id },
    ]),
  };
}

export function targetOf(command: Command): ProcessId | undefined {
  return command.type === "cut" ? command.links[0]?.from : "process" in command ? command.process : undefined;
}
