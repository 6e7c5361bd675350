/** What a player may do in a "Break it" challenge, and what it costs. */
import { isEqual } from "../../base/share.ts";
import { inMicros, type Micros, SECOND } from "../../base/units.ts";
import type { RunConfig } from "../../run/config.ts";
import { type Command, type ProcessId, processIds } from "../../bus/command.ts";
import { cutsAt } from "../../trace/account.ts";
import { holdsAt, storeAt } from "../facts.ts";
import type { RecordedAction, Replay } from "../replay.ts";
import { cutOff } from "../turn.ts";
import type { Action, BreakChallenge, Move, UsualAction } from "./challenge.ts";

/** Each move reruns the simulation. */
export const MOVES_MAX = 40;

/** A write gets its value from `numbered`. A client has one member at a time, so the members get different clients. */
export function usualCommand(name: Exclude<UsualAction, "reconnect">, process: ProcessId, config: RunConfig): Command {
  const servers = processIds("n", config.members);
  if (name === "isolate") return cutOff(process, { servers: servers.map((id) => ({ id })) });
  if (name !== "write" && name !== "read") return { type: name, process };
  const client = `c${(Math.max(0, servers.indexOf(process)) % config.clients) + 1}` as ProcessId;
  return name === "write"
    ? { type: name, client, member: process, value: "x", concurrent: true }
    : { type: name, client, member: process, serializable: false };
}

/** Each write has its own value, counting those of the challenge's start. */
export function numbered({ plot }: BreakChallenge, command: Command, earlier: readonly RecordedAction[]): Command {
  if (command.type !== "write") return command;
  const given = plot.steps.flatMap(({ action }) => (action.do === "command" ? action : []));
  return { ...command, value: `x=${[...given, ...earlier].filter((one) => one.command.type === "write").length + 1}` };
}

export interface Offer {
  readonly action: Action;
  readonly on?: string | undefined;
  readonly command: Command;
}

const offersOf = ({ actions }: BreakChallenge): Offer[] =>
  actions.flatMap((action) => action.choices.map((choice) => ({ action, ...choice })));

/** Undefined if the challenge does not allow the command. */
export function offerOf(challenge: BreakChallenge, given: Command): Offer | undefined {
  const plain = (command: Command): Command => (command.type === "write" ? { ...command, value: "" } : command);
  return offersOf(challenge).find(({ command }) => isEqual(plain(command), plain(given)));
}

export const costOf = (challenge: BreakChallenge, actions: readonly RecordedAction[]): number =>
  actions.reduce((sum, { command }) => sum + (offerOf(challenge, command)?.action.cost ?? Infinity), 0);

export function movesOf(challenge: BreakChallenge, actions: readonly RecordedAction[]): Move[] {
  return actions.map(({ at, command }) => {
    const { action, on } = offerOf(challenge, command) ?? {};
    return { at: at / SECOND, do: action?.do ?? command.type, ...(on !== undefined && { on }) };
  });
}

/** `move` is the index of the first move that breaks the challenge's rules. */
export interface Foul {
  readonly why: "forbidden" | "over-budget" | "out-of-time";
  readonly move: number;
}

/** The commands come from the challenge, so moves can choose only among its actions. */
export function actionsOf(challenge: BreakChallenge, moves: readonly Move[]): RecordedAction[] | Foul {
  const actions: RecordedAction[] = [];
  for (const [move, { at: seconds, do: name, on }] of moves.entries()) {
    const offer = offersOf(challenge).find((one) => one.action.do === name && one.on === on);
    const at = inMicros(seconds);
    if (offer === undefined) return { why: "forbidden", move };
    if (at < (actions.at(-1)?.at ?? 0) || seconds > challenge.plot.endsAt) return { why: "out-of-time", move };
    actions.push({ at, command: numbered(challenge, offer.command, actions) });
    if (costOf(challenge, actions) > challenge.faults) return { why: "over-budget", move };
  }
  return actions;
}

export type Obstacle =
  "budget" | "moves" | "time" | "down" | "up" | "paused" | "not-paused" | "busy" | "isolated" | "connected";

/** Why the offer cannot be taken at this time, after these actions. */
export function obstacleTo(
  challenge: BreakChallenge,
  { action, command }: Offer,
  {
    replay,
    at,
    earlier,
  }: { readonly replay: Replay; readonly at: Micros; readonly earlier: readonly RecordedAction[] },
): Obstacle | null {
  if (costOf(challenge, earlier) + action.cost > challenge.faults) return "budget";
  if (earlier.length >= MOVES_MAX) return "moves";
  if (Math.max(at, earlier.at(-1)?.at ?? 0) >= inMicros(challenge.plot.endsAt)) return "time";
  if (command.type === "heal") return cutsAt(replay.account, at).size === 0 ? "connected" : null;
  if (command.type === "console" && command.input.do === "line")
    return storeAt(replay, "lines", at).at(-1)?.stream === "typed" ? "busy" : null;
  const who = command.type === "cut" ? command.links[0]?.from : "member" in command ? command.member : undefined;
  const target = "process" in command ? command.process : who;
  if (target === undefined || target === null) return null;
  const is = (state: "down" | "frozen" | "unreachable"): boolean => holdsAt({ is: state, who: target }, replay, at);
  if (command.type === "restart") return is("down") ? null : "up";
  if (command.type === "resume") return is("frozen") ? null : "not-paused";
  if (command.type === "cut") return is("unreachable") ? "isolated" : null;
  if (is("down")) return "down";
  return (command.type === "pause" || command.type === "time-out") && is("frozen") ? "paused" : null;
}
