/** What members are asked to do. The world only passes it on. */
import { isUp } from "../cell.ts";
import { BROKEN_RULES } from "../command.ts";
import { each, machine, memberThatIsUp, namedOnce, valid } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    /** A member asks the leader to hand over to it. */
    transfer: { to: ProcessId };
    /** A member takes a snapshot now and forgets the log up to it. */
    snapshot: { process: ProcessId };
    /** All members, from now on. */
    settings: { settings: Settings };
    /** A member is asked to propose a change of membership; no steps: to leave a joint configuration. */
    membership: { member: ProcessId; transition: Transition; steps: readonly MembershipStep[] };
  }
}

export const TRANSITIONS = ["auto", "implicit", "explicit"] as const;
export type Transition = (typeof TRANSITIONS)[number];

export const MEMBERS = {
  transfer: {
    check: ({ to }, world) => memberThatIsUp(to, world),
    carryOut: (command, { machines }) => machines.ask(command.to, command),
  },
  snapshot: {
    check: ({ process }, world) => memberThatIsUp(process, world),
    carryOut: (command, { machines }) => machines.ask(command.process, command),
  },
  settings: {
    check: ({ settings: { readOnly, checkQuorum, broken } }) =>
      // A lease is renewed by the quorum check.
      valid(readOnly === "safe" || (readOnly === "lease-based" && checkQuorum), "readOnly", "unknown") ??
      each(broken, (rule) => valid(BROKEN_RULES.includes(rule), "broken", "unknown")),
    carryOut(command, { core, machines }) {
      core.settings = command.settings;
      core.tell(null, { type: "settings", settings: command.settings });
      for (const cell of core.cells.values())
        if (cell.spec.kind === "member" && isUp(cell)) machines.ask(cell.id, command);
    },
  },
  membership: {
    check({ member, steps }, world) {
      const ids = steps.map(({ id }) => id);
      return memberThatIsUp(member, world) ?? each(ids, (id) => machine(id, world)) ?? namedOnce("steps", ids);
    },
    carryOut: (command, { machines }) => machines.ask(command.member, command),
  },
} as const satisfies Partial<Handlers>;
