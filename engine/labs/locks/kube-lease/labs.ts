/** The lab configuration for the cases of the Kubernetes Lease election. */
import type { LabClientSpec, LabConfig } from "../../config.ts";
import type { LockParams } from "../../program.ts";
import { labOf } from "../../cases/parts.ts";
import { LOCK } from "./lock.ts";

/** Uses client-go's usual 15 / 10 / 2 s. The resource is fenced for the variant that has a token. */
export function leaseLab(
  variant: keyof typeof LOCK.variants,
  clients: readonly LabClientSpec[],
  params: Partial<LockParams> = {},
): LabConfig {
  return labOf(
    LOCK.id,
    variant,
    clients,
    { ...LOCK.params, ...params },
    { lock: LOCK.params.lock, fenced: variant === "fenced" },
  );
}
