/** Commands addressed to clients. The simulator only forwards them. */
import type { CommandRefusal, ConsoleInput, ProcessId } from "../command.ts";
import type { SimContext } from "../context.ts";
import { memberIsUp, unless, valid } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    /**
     * Writes through `member`. If that is null, the client chooses one. A `concurrent` write does not wait for earlier
     * requests to the same member. An `immediate` write or read does not wait for requests to any member.
     */
    write: { client: ProcessId; member: ProcessId | null; value: string; concurrent?: true; immediate?: true };
    /** A `serializable` read returns the member's local value, which may be stale. */
    read: { client: ProcessId; member: ProcessId | null; serializable: boolean; immediate?: true };
    /** Starts the client first, if it is absent. */
    console: { client: ProcessId; input: ConsoleInput };
    /**
     * Suspends a client's program before its next step, or resumes it. Its timers, library and messages keep running.
     */
    "hold-back": { client: ProcessId; on: boolean };
    /** Runs one step of a suspended program. */
    "step-client": { client: ProcessId };
    /** Turns fencing on or off: the shared resource rejects any token smaller than the largest it has seen. */
    fence: {
      process: ProcessId;
      on: boolean;
      /** Whether a counter checks the tokens of reads too. */
      reads?: boolean;
    };
  }
}

export const VALUE_LENGTH_MAX = 1_000;
/** Larger than etcd's request size limit. */
export const CONSOLE_TEXT_MAX = 4_000_000;
export const CONSOLE_ARGS_MAX = 10_000;

export const CLIENTS = {
  write: {
    check: ({ client, member, value }, sim) =>
      clientIsReady(client, member, sim) ??
      valid(value.length > 0, "value", "empty") ??
      valid(value.length <= VALUE_LENGTH_MAX, "value", "too-long"),
    execute: (command, { machines }) => machines.ask(command.client, command),
  },
  read: {
    check: ({ client, member }, sim) => clientIsReady(client, member, sim),
    execute: (command, { machines }) => machines.ask(command.client, command),
  },
  console: {
    check: ({ client, input }, sim) =>
      (isUnstartedSpare(client, sim) ? null : clientIsReady(client, null, sim)) ?? withinSizeLimits(input),
    execute(command, { core, machines }) {
      const proc = core.processOf(command.client);
      if (proc.state === "absent") machines.spawn(proc);
      machines.ask(command.client, command);
    },
  },
  "hold-back": {
    check: ({ client }, sim) => clientIsReady(client, null, sim),
    execute: (command, { machines }) => machines.ask(command.client, command),
  },
  "step-client": {
    check: ({ client }, sim) => clientIsReady(client, null, sim),
    execute: (command, { machines }) => machines.ask(command.client, command),
  },
  fence: {
    check: ({ process }, sim) => clientIsReady(process, null, sim),
    execute: (command, { machines }) => machines.ask(command.process, command),
  },
} as const satisfies Partial<Handlers>;

/** @param at the member that the request must go to, or null for any */
function clientIsReady(process: ProcessId, at: ProcessId | null, sim: SimContext): CommandRefusal | null {
  const proc = sim.core.processes.get(process);
  if (proc === undefined) return { rule: "unknown-process", process };
  if (proc.spec.kind !== "client") return { rule: "not-a-client", process };
  const problem = at === null ? null : memberIsUp(at, sim);
  return problem ?? unless(proc.state === "running", { rule: "already-down", process });
}

/** A spare client stays `booting` while the run is paused, and must accept more input meanwhile. */
function isUnstartedSpare(id: ProcessId, { core }: SimContext): boolean {
  const proc = core.processes.get(id);
  return proc?.spec.kind === "client" && !proc.spec.present && (proc.state === "absent" || proc.state === "booting");
}

function withinSizeLimits(input: ConsoleInput): CommandRefusal | null {
  const texts = input.do === "run" ? [...input.args, input.stdin ?? ""] : "text" in input ? [input.text] : [];
  const length = texts.reduce((sum, typed) => sum + typed.length, 0);
  return (
    valid(texts.length <= CONSOLE_ARGS_MAX, "args", "too-many") ?? valid(length <= CONSOLE_TEXT_MAX, "text", "too-long")
  );
}
