/** The lab configuration for the cases of etcd's Lock service. */
import { SECOND } from "../../../base/units.ts";
import type { LabClientSpec, LabConfig } from "../../config.ts";
import { labOf } from "../../cases/parts.ts";

export function serviceLab(clients: readonly LabClientSpec[], compat: "3.4" | "3.5" = "3.5"): LabConfig {
  const params = { ttl: 60 * SECOND, beatFirst: 0, beatEvery: 20 * SECOND, work: 2 * SECOND };
  return labOf("etcd-mutex", compat, clients, params, { lock: "q" });
}
