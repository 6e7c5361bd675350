/**
 * The ordinary conditions under which some setups run, such as a replica that lags. A condition is harmless by itself,
 * so it is not counted as a fault, but one fault then suffices where a healthy cluster needs two.
 */
import { type Micros, SECOND } from "../../../base/units.ts";
import { type LabConfig, serverIds } from "../../../labs/config.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { Action, Fault } from "../../fault.ts";
import type { FaultTarget } from "../../target.ts";
import { contendersOf, minorityOf } from "./setups.ts";
import type { SetupName } from "../lab-types.ts";

/** Too short for a failover, so a lock that waits for its replicas is only delayed. */
const LAG: Micros = 2 * SECOND;

/** It begins as the first client starts. */
export type Condition = Fault & { readonly duration: Micros };

const all = (ids: readonly ProcessId[]): FaultTarget => ({ union: ids.map((process) => ({ process })) });

export function conditionOf(setup: SetupName | undefined, lab: LabConfig): Condition | undefined {
  const servers = serverIds(lab);
  const [primary, replicas] = [all(servers.slice(0, 1)), all(servers.slice(1))];
  const lasting = (duration: Micros, action: Action): Condition => ({
    trigger: { on: "time", at: lab.warmUp },
    action,
    duration,
  });
  if (setup === "lagging-replica") return lasting(LAG, { do: "cut", target: primary, from: replicas });
  if (setup === "absent-replica") return lasting(LAG, { do: "each", target: replicas, command: { type: "crash" } });
  if (setup !== "bare-majority") return undefined;
  const holder = all(contendersOf(lab).slice(0, 1));
  return lasting(lab.params.ttl, { do: "cut", target: holder, from: all(servers.slice(-minorityOf(lab))) });
}
