/** What lock stories are made of: who takes part, what is done when, and labs with the figures that most of them have. */
import { MS, SECOND } from "../../base/units.ts";
import type { Command, ProcessId } from "../../sim/command.ts";
import { DEFAULT_PARAMS, type LabClientSpec, type LabConfig, STEP_TIME, WARM_UP } from "../config.ts";
import type { LockParams } from "../program.ts";
import type { StoryAction, StoryStep } from "../story.ts";

export const A = "c1" as ProcessId;
export const B = "c2" as ProcessId;
export const C = "c3" as ProcessId;
export const D = "c4" as ProcessId;
export const E = "c5" as ProcessId;
export const N1 = "n1" as ProcessId;
export const N2 = "n2" as ProcessId;
export const N3 = "n3" as ProcessId;
export const SERVERS: readonly ProcessId[] = [N1, N2, N3];

/** A seed with which n1 wins the first election of three members. */
export const LEADER_IS_N1 = 5;
export { STEP_TIME, WARM_UP } from "../config.ts";
/** Work that goes on while the story happens. */
export const LONG = { work: 40 * SECOND };

export function seconds(s: number): number {
  return Math.round(s * SECOND);
}

export function who(
  startAt: number,
  params: Partial<LockParams> = {},
  more: Partial<LabClientSpec> = {},
): LabClientSpec {
  return { startAt: seconds(startAt), params, ...more };
}

export function at(when: number, command: Command): StoryStep {
  return doing(when, { do: "command", command });
}

/** From 2 to 45 client A reaches server n1 alone, and all others reach each other. */
export const A_WITH_N1_ALONE: readonly StoryStep[] = [
  at(2, {
    type: "partition",
    groups: [
      [A, N1],
      [N2, N3, B],
    ],
  }),
  at(45, { type: "heal" }),
];

export function doing(when: number, deed: StoryAction): StoryStep {
  return { when: { at: when }, deed };
}

/** Just before the client's program runs this step, for the first time from an instant on. */
export function before(step: string, client: ProcessId, from: number, type: "crash" | "pause"): StoryStep {
  return { when: { step, client, from }, deed: { do: "command", command: { type, process: client } } };
}

export function labOf(
  system: LabConfig["system"],
  variant: string,
  clients: readonly LabClientSpec[],
  params: Partial<LockParams> = {},
  more: Partial<LabConfig> = {},
): LabConfig {
  const { lock = "lock" } = more;
  return {
    system,
    variant,
    lock,
    servers: SERVERS.length,
    fenced: false,
    params: { ...DEFAULT_PARAMS, lock, ...params },
    clients,
    stepTime: STEP_TIME,
    warmUp: WARM_UP,
    ...more,
  };
}

/** A lock's own program, by what articles publish or as it was mended. */
export function fairLab(
  variant: "published" | "mended",
  clients: readonly LabClientSpec[],
  more: Partial<LabConfig> = {},
): LabConfig {
  return labOf("etcd-fair", variant, clients, { ownDeadline: variant === "mended" }, { lock: "/lock/mylock", ...more });
}

/** Clients that try again each 200 ms and do not renew, before a fence. */
export function redisLab(
  system: LabConfig["system"],
  variant: string,
  clients: readonly LabClientSpec[],
  params: Partial<LabConfig["params"]>,
  servers = 1,
): LabConfig {
  return labOf(system, variant, clients, { retry: 200 * MS, beatFirst: null, ...params }, { servers, fenced: true });
}
