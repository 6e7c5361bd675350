/** Turns a fault's action into simulator commands. */
import type { Command, LinkEnds, LinkQuality, ProcessId } from "../sim/command.ts";
import type { CommandTemplate } from "../sim/commands/entry.ts";
import { between } from "../sim/commands/links.ts";
import type { Action, MessageAction } from "./fault.ts";
import type { State } from "./state.ts";
import { resolve, resolveStopped } from "./target.ts";

export interface ResolvedAction {
  readonly targets: readonly ProcessId[];
  /** Empty if the action has no target in this state. */
  readonly commands: readonly Command[];
}

export function resolveAction(
  action: Exclude<Action, MessageAction>,
  state: State,
  network: LinkQuality,
): ResolvedAction {
  if (action.do === "commands") return { targets: [], commands: action.commands };
  const isResume = action.do === "each" && action.command.type === "resume";
  const targets = isResume ? resolveStopped(action.target, state, "paused") : resolve(action.target, state);
  switch (action.do) {
    case "each": {
      const useful = action.command.type === "transfer" ? successors(targets, state) : targets;
      return { targets: useful, commands: useful.map((id) => instantiate(action.command, id)) };
    }
    case "restart": {
      const down = resolveStopped(action.target, state, "down");
      if (down.length > 0) return { targets: down, commands: down.map((process) => ({ type: "restart", process })) };
      const types = ["crash", "restart"] as const;
      return { targets, commands: types.flatMap((type) => targets.map((process) => ({ type, process }))) };
    }
    case "cut": {
      const { from } = action;
      const others =
        from === "others" ? resolve("members", state).filter((id) => !targets.includes(id)) : resolve(from, state);
      const links = linksBetween(targets, others, state);
      return { targets, commands: links.length === 0 ? [] : [{ type: "cut", links }] };
    }
    case "slow-links": {
      const quality = { ...network, latencyMin: action.latency, latencyMax: action.latency };
      const links = linksBetween(targets, resolve("all", state), state);
      return { targets, commands: links.map((link) => ({ type: "link", link, quality })) };
    }
  }
}

/** Raft ignores a transfer to the leader, or without a leader, so neither counts as an injected fault. */
function successors(targets: readonly ProcessId[], { leader }: State): readonly ProcessId[] {
  return leader === null ? [] : targets.filter((id) => id !== leader);
}

function instantiate(template: CommandTemplate, process: ProcessId): Command {
  if (template.type === "transfer") return { type: "transfer", to: process };
  // The trace hash depends on field order, and a command decoded from a link has `process` second.
  const { type, ...fields } = template;
  return { type, process, ...fields } as Command;
}

/** Both directions of each link. Clients have no links to each other. */
function linksBetween(some: readonly ProcessId[], others: readonly ProcessId[], { clients }: State): LinkEnds[] {
  const back = between(others, some).filter(({ from, to }) => !some.includes(from) || !others.includes(to));
  return [...between(some, others), ...back].filter(
    ({ from, to }) => from !== to && !(clients.ids.includes(from) && clients.ids.includes(to)),
  );
}
