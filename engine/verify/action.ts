/** Turns a fault's action into simulator commands. */
import type { Command, LinkEnds, LinkQuality, ProcessId } from "../bus/command.ts";
import type { CommandTemplate } from "../bus/commands/entry.ts";
import { between } from "../bus/commands/links.ts";
import type { OutsideInput } from "../bus/commands/outside.ts";
import type { ClientCall } from "./client-call.ts";
import type { Action, MessageAction } from "./fault.ts";
import type { State } from "./state.ts";
import { resolve, resolveLeases, resolveStopped } from "./target.ts";

export interface ResolvedAction {
  readonly targets: readonly ProcessId[];
  /** Empty if the action has no target in this state. */
  readonly commands: readonly Command[];
  /** Ends a fault on a call or a connection. */
  readonly repair?: Command;
}

/** @param call the call that fired the trigger, if one did */
export function resolveAction(
  action: Exclude<Action, MessageAction>,
  state: State,
  network: LinkQuality,
  call?: ClientCall,
): ResolvedAction {
  if (action.do === "commands") return { targets: [], commands: action.commands };
  if (!("target" in action))
    return call === undefined ? { targets: [], commands: [] } : resolveOnCall(action, call, state);
  // A fault that comes later than its call must not hit another process that has taken over the slot.
  const caller = call && state.clients.instanceOf?.(call.process) === call.instance ? call.process : undefined;
  const isResume = action.do === "each" && action.command.type === "resume";
  const targets = isResume
    ? resolveStopped(action.target, state, "paused", caller)
    : resolve(action.target, state, caller);
  switch (action.do) {
    case "each": {
      const useful = usefulTargets(action.command, targets, state);
      return { targets: useful, commands: useful.map((id) => instantiate(action.command, id, state)) };
    }
    case "restart": {
      const down = resolveStopped(action.target, state, "down");
      if (down.length > 0) return { targets: down, commands: down.map((process) => ({ type: "restart", process })) };
      const types = ["crash", "restart"] as const;
      return { targets, commands: types.flatMap((type) => targets.map((process) => ({ type, process }))) };
    }
    case "shut-down": {
      const running = targets.filter((id) => state.processes.get(id)?.status === "running");
      return { targets: running, commands: running.map((process) => ({ type: "stop", process })) };
    }
    case "expire-lease": {
      const { leader } = state;
      if (leader === null) return { targets: [], commands: [] };
      const owned = resolveLeases(action.target, state, caller);
      const leases = [...new Set(owned.map(({ lease }) => lease))];
      return {
        targets: [...new Set(owned.map(({ client }) => client))],
        commands: leases.map((lease) => ({ type: "expire-lease", process: leader, lease })),
      };
    }
    case "cut": {
      const { from, only } = action;
      const others =
        from === "others"
          ? resolve("members", state).filter((id) => !targets.includes(id))
          : resolve(from, state, caller);
      const [senders, receivers] = only === "incoming" ? [others, targets] : [targets, others];
      const links = linksBetween(targets, others, state).filter(
        (link) => only === undefined || (senders.includes(link.from) && receivers.includes(link.to)),
      );
      return { targets, commands: links.length === 0 ? [] : [{ type: "cut", links }] };
    }
    case "slow-links": {
      const quality = { ...network, latencyMin: action.latency, latencyMax: action.latency };
      const links = linksBetween(targets, resolve("all", state), state);
      return { targets, commands: links.map((link) => ({ type: "link", link, quality })) };
    }
  }
}

function resolveOnCall(
  action: Extract<Action, { do: "delay-request" | "delay-reply" | "drop-reply" | "isolate-worker" }>,
  { process, connection, call, lease }: ClientCall,
  { clients }: State,
): ResolvedAction {
  const send = (input: OutsideInput): Command => ({ type: "outside", client: process, input });
  const fault = (input: OutsideInput, end?: OutsideInput): ResolvedAction => ({
    targets: [process],
    commands: [send(input)],
    ...(end && { repair: send(end) }),
  });
  const letThrough = { do: "let-through", connection } as const;
  switch (action.do) {
    case "drop-reply":
      return fault({ do: "drop-reply", connection, call });
    case "delay-request":
      return fault({ do: "delay", connection, call }, { do: "deliver", connection, call });
    case "delay-reply":
      return fault({ do: "delay-reply", connection, call, leases: [] }, letThrough);
    case "isolate-worker": {
      if (action.by === "lease")
        return lease === null
          ? { targets: [], commands: [] }
          : fault({ do: "delay-reply", connection, call, leases: [lease] }, letThrough);
      const { others = [], leases = [] } = clients.workerAt?.(connection) ?? {};
      return fault({ do: "isolate", connection, others, leases }, letThrough);
    }
  }
}

/** Leaves out the targets on which the command would have no effect, so that they do not count as injected faults. */
function usefulTargets(
  { type }: CommandTemplate,
  targets: readonly ProcessId[],
  { leader, clients }: State,
): readonly ProcessId[] {
  // Raft ignores a transfer to the leader, or without a leader.
  if (type === "transfer") return leader === null ? [] : targets.filter((id) => id !== leader);
  if (type !== "pause" && type !== "crash") return targets;
  return targets.filter((id) => !clients.ids.includes(id) || (clients.canStop?.(id, type) ?? true));
}

function instantiate(template: CommandTemplate, process: ProcessId, { leader }: State): Command {
  if (template.type === "transfer") return { type: "transfer", to: process, from: leader ?? process };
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
