/** Building blocks for lock stories: process ids, timed steps, and lab configurations with common defaults. */
import { MS, SECOND } from "../../base/units.ts";
import type { Command, ProcessId } from "../../bus/command.ts";
import { DEFAULT_PARAMS, type LabClientSpec, type LabConfig, STEP_TIME, WARM_UP } from "../config.ts";
import type { LockParams } from "../program.ts";
import type { StoryAction, StoryStep } from "../case.ts";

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
/** Work that lasts for most of a story. */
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

/** From 2 s to 45 s, client A and server n1 are partitioned from the other processes. */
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

export function doing(when: number, action: StoryAction): StoryStep {
  return { when: { at: when }, action };
}

/** Crashes or pauses the client just before it first runs this step at or after `from`. */
export function before(step: string, client: ProcessId, from: number, type: "crash" | "pause"): StoryStep {
  return { when: { step, client, from }, action: { do: "command", command: { type, process: client } } };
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

/** A lab of the etcd fair lock, with the program as published in articles or the fixed one (`mended`). */
export function fairLab(
  variant: "published" | "mended",
  clients: readonly LabClientSpec[],
  more: Partial<LabConfig> = {},
): LabConfig {
  return labOf("etcd-fair", variant, clients, { ownDeadline: variant === "mended" }, { lock: "/lock/mylock", ...more });
}

/** A Redis lab with a fenced resource, whose clients retry every 200 ms and do not renew. */
export function redisLab(
  system: LabConfig["system"],
  variant: string,
  clients: readonly LabClientSpec[],
  params: Partial<LabConfig["params"]>,
  servers = 1,
): LabConfig {
  return labOf(system, variant, clients, { retry: 200 * MS, beatFirst: null, ...params }, { servers, fenced: true });
}
