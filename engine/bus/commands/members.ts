/** Commands addressed to members. The simulator only forwards them. */
import { BROKEN_RULES } from "../command.ts";
import { isUp } from "../sim-process.ts";
import { each, machine, memberIsUp, namedOnce, unless, valid } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    /** Asks member `from` to transfer leadership, as an operator does. Without `from`, `to` itself asks the leader. */
    transfer: { to: ProcessId; from?: ProcessId };
    /** The member starts an election, as if its election timer had expired. */
    "time-out": { process: ProcessId };
    /** The member takes a snapshot and compacts its log. */
    snapshot: { process: ProcessId };
    /** If the member is the leader, it treats the lease as expired now. The id is in decimal. */
    "expire-lease": { process: ProcessId; lease: string };
    /** The member proposes to discard its service's history before the current revision. */
    compact: { process: ProcessId };
    /** Changes the settings of all members. */
    settings: { settings: RaftSettings };
    /** The member proposes a membership change. Empty `steps` leaves a joint configuration. */
    membership: { member: ProcessId; transition: MembershipTransition; steps: readonly MembershipStep[] };
  }
}

export const TRANSITIONS = ["auto", "implicit", "explicit"] as const;
export type MembershipTransition = (typeof TRANSITIONS)[number];

export const MEMBERS = {
  transfer: {
    check: ({ to, from = to }, sim) => memberIsUp(to, sim) ?? memberIsUp(from, sim),
    execute: (command, { machines }) => machines.ask(command.from ?? command.to, command),
  },
  "time-out": {
    check: ({ process }, sim) =>
      memberIsUp(process, sim) ??
      unless(sim.core.processOf(process).state !== "paused", { rule: "already-paused", process }),
    execute: (command, { machines }) => machines.ask(command.process, command),
  },
  snapshot: {
    check: ({ process }, sim) => memberIsUp(process, sim),
    execute: (command, { machines }) => machines.ask(command.process, command),
  },
  "expire-lease": {
    check: ({ process }, sim) => memberIsUp(process, sim),
    execute: (command, { machines }) => machines.ask(command.process, command),
  },
  compact: {
    check: ({ process }, sim) => memberIsUp(process, sim),
    execute: (command, { machines }) => machines.ask(command.process, command),
  },
  settings: {
    check: ({ settings: { readOnly, checkQuorum, broken } }) =>
      // Lease-based reads need CheckQuorum, which renews the lease.
      valid(readOnly === "safe" || (readOnly === "lease-based" && checkQuorum), "readOnly", "unknown") ??
      each(broken, (rule) => valid(BROKEN_RULES.includes(rule), "broken", "unknown")),
    execute(command, { core, machines }) {
      core.settings = command.settings;
      core.emit(null, { type: "settings", settings: command.settings });
      for (const proc of core.processes.values())
        if (proc.spec.kind === "member" && isUp(proc)) machines.ask(proc.id, command);
    },
  },
  membership: {
    check({ member, steps }, sim) {
      const ids = steps.map(({ id }) => id);
      return memberIsUp(member, sim) ?? each(ids, (id) => machine(id, sim)) ?? namedOnce("steps", ids);
    },
    execute: (command, { machines }) => machines.ask(command.member, command),
  },
} as const satisfies Partial<Handlers>;
