/** The generators of random etcd programs, by topic. */
import type { EtcdProgram } from "./builders.ts";
import { historyProgram } from "./history.ts";
import { leasingProgram } from "./leasing.ts";
import { maintenanceProgram } from "./maintenance.ts";
import { mixProgram } from "./mix.ts";
import { readsProgram } from "./reads.ts";
import { rightsProgram } from "./rights.ts";
import { servicesProgram } from "./services.ts";
import { spellingProgram } from "./spelling.ts";
import { txnsProgram } from "./txns.ts";
import { usersProgram } from "./users.ts";
import { watchingProgram } from "./watching.ts";

export const TOPICS: Readonly<Record<string, (seed: number) => EtcdProgram>> = {
  mix: mixProgram,
  reads: readsProgram,
  txns: txnsProgram,
  watching: watchingProgram,
  leasing: leasingProgram,
  users: usersProgram,
  services: servicesProgram,
  history: historyProgram,
  spelling: spellingProgram,
  upkeep: maintenanceProgram,
  rights: rightsProgram,
};
