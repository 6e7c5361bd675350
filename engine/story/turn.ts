/** A reader's turn, done for him. */
import type { Micros } from "../base/units.ts";
import type { Command, ProcessId } from "../sim/command.ts";
import { heardLeader } from "./facts.ts";
import type { Replay } from "./replay.ts";
import type { Turn } from "./story.ts";

/** What "Show me" does at this instant; null while there is no leader to do it to. */
export function solutionOf({ solve }: Turn, replay: Replay, at: Micros): Command | null {
  if (typeof solve !== "string") return solve;
  const process = heardLeader(replay, at)?.id;
  if (process === undefined) return null;
  return solve === "cut-off" ? cutOff(process, replay) : { type: solve, process };
}

export function isAsMeant({ solve }: Turn, { type }: Command): boolean {
  return type === (typeof solve !== "string" ? solve.type : solve === "cut-off" ? "cut" : solve);
}

/** From every other server, both ways. */
export function cutOff(id: ProcessId, { servers }: Replay): Command {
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
