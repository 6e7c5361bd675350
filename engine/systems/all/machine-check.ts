import type { MachineCheck } from "../../invariants/checks.ts";
import { checkStore } from "../etcd/invariants.ts";

/** Only etcd's store has events of its own to check. Kubernetes runs on it. */
export const MACHINE_CHECK: MachineCheck = checkStore;
