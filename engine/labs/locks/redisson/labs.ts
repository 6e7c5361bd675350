/** The lab configuration for the cases of Redisson's locks. */
import type { LabClientSpec, LabConfig } from "../../config.ts";
import type { LockParams } from "../../program.ts";
import { labOf } from "../../cases/parts.ts";
import { LOCK } from "./lock.ts";

/** Uses Redisson's defaults, on one server. */
export function redissonLab(
  variant: keyof typeof LOCK.variants,
  clients: readonly LabClientSpec[],
  params: Partial<LockParams> = {},
  more: Partial<LabConfig> = {},
): LabConfig {
  return labOf(LOCK.id, variant, clients, { ...LOCK.params, ...params }, { servers: LOCK.servers, ...more });
}
