/** The fault model. A fault is plain JSON: a trigger, an action and an optional duration. */
import type { Micros } from "../base/units.ts";
import type { MessageMatch } from "../labs/case.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import type { CommandTemplate } from "../bus/commands/entry.ts";
import type { Predicate } from "./predicate.ts";
import type { CallPattern } from "./client-call.ts";
import { type FaultTarget, isClient, partsOf } from "./target.ts";

/** Times count from the start of the scenario. */
export type Trigger =
  /** Fires after every event of that instant. */
  | { readonly on: "time"; readonly at: Micros }
  | { readonly on: "interval"; readonly every: Micros }
  /** Fires once for each injection of the preceding fault. */
  | { readonly on: "previous"; readonly delay: Micros }
  /** With `repeats`, fires again each time the predicate goes from false to true. */
  | { readonly on: "state"; readonly predicate: Predicate; readonly heldFor?: Micros; readonly repeats?: boolean }
  /**
   * Fires when an external client sends the `nth` request that matches (default: the first), or each with `repeats`.
   * With `delay`, it fires that long after the request.
   */
  | {
      readonly on: "call";
      readonly call: CallPattern;
      readonly nth?: number;
      readonly repeats?: boolean;
      readonly delay?: Micros;
    }
  /** Fires when a lock client is about to run this step, for the first time after `from`. */
  | { readonly on: "step"; readonly client: ProcessId; readonly step: string; readonly from: Micros };

export type Action =
  /** Without a duration, these commands run as given: `heal` ends every cut, and `disk` replaces the disk's speed. */
  | { readonly do: "commands"; readonly commands: readonly Command[] }
  | { readonly do: "each"; readonly target: FaultTarget; readonly command: CommandTemplate }
  /** Starts the targets that are down. If none is down, crashes them first. */
  | { readonly do: "restart"; readonly target: FaultTarget }
  /** Stops the targets gracefully. */
  | { readonly do: "shut-down"; readonly target: FaultTarget }
  /** `others`: the members that are not targets. `only` cuts one direction, as seen from the targets. */
  | {
      readonly do: "cut";
      readonly target: FaultTarget;
      readonly from: FaultTarget | "others";
      readonly only?: "outgoing" | "incoming";
    }
  | { readonly do: "expire-lease"; readonly target: FaultTarget }
  /** These act on the call that fired the trigger. */
  | { readonly do: "delay-request" | "delay-reply"; readonly delay: Micros }
  | { readonly do: "drop-reply" }
  /**
   * `connection` holds back everything on the caller's connection, and on the others that use one of its leases. `lease`
   * holds back only the call's reply and the requests that name its lease, for workers that share a connection.
   */
  | { readonly do: "isolate-worker"; readonly by: "connection" | "lease" }
  | { readonly do: "slow-links"; readonly target: FaultTarget; readonly latency: Micros }
  | MessageAction;

/** These wait for the next matching message after the trigger. */
export type MessageAction =
  /** With `reset`, the message's connection breaks. Otherwise neither end notices the loss. */
  | { readonly do: "drop-message"; readonly message: MessageMatch; readonly reset?: true }
  | { readonly do: "hold-message"; readonly message: MessageMatch; readonly until: Micros };

/** A change in a rival's state, just after which a fault ends. A fixed duration misses narrow windows. */
export type Milestone = "acquired" | "read" | "wrote" | "released";

/** Real clients may keep their data outside etcd, so a time into the rival's hold stands for its reads and writes. */
export interface Takeover {
  readonly milestone: Extract<Milestone, "acquired" | "released">;
  readonly delay: Micros;
}

export interface Fault {
  readonly trigger: Trigger;
  readonly action: Action;
  /** Default: the fault lasts until another one repairs it. */
  readonly duration?: Micros;
  /** Ends the fault before its time, once another client has taken over a lock that was lost during it. */
  readonly until?: Takeover;
  /** Retry while the action is impossible, such as crashing the leader during an election. Default: skip it. */
  readonly waits?: true;
  /**
   * A step of a story. It is armed after the preceding scripted fault, and skipped if it has not fired when a later one
   * is due. Without a duration, its commands run as given.
   */
  readonly scripted?: true;
  /** `shrink` keeps this fault, because a property assumes it. */
  readonly pinned?: true;
  /** The name to use in reports. */
  readonly label?: string;
}

export function commandsAt(at: Micros, ...commands: readonly Command[]): Fault {
  return { trigger: { on: "time", at }, action: { do: "commands", commands } };
}

/** The single targets that an action names, on both sides of a partition. */
export function targetsOf(action: Action): readonly FaultTarget[] {
  if (!("target" in action)) return [];
  return (action.do === "cut" && action.from !== "others" ? [action.target, action.from] : [action.target]).flatMap(
    partsOf,
  );
}

/** Returns the command with which the action stops a client's process, or null if it stops none. */
export function clientStopOf(action: Action): "pause" | "crash" | null {
  if (action.do !== "each" || !targetsOf(action).some(isClient)) return null;
  const { type } = action.command;
  return type === "pause" || type === "crash" ? type : null;
}

/** The command that stands for an action in a report. */
export function mainCommand(action: Action): { readonly type: Command["type"]; readonly process?: ProcessId } {
  if (action.do === "commands") return action.commands[0] ?? { type: "heal" };
  if (action.do === "each") return action.command;
  const types = {
    restart: "restart",
    "shut-down": "crash",
    cut: "cut",
    "expire-lease": "expire-lease",
    "delay-request": "outside",
    "delay-reply": "outside",
    "drop-reply": "outside",
    "isolate-worker": "outside",
    "slow-links": "link",
    "drop-message": "drop",
    "hold-message": "hold",
  } as const;
  return { type: types[action.do] };
}
