import { type LabSystem, type PicturedSystem, pictureOfLock, type ProcessId } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { ETCD_PROGRAMS } from "../../picture/systems/etcd/programs.ts";
import { localStepsOf, type ProgramWords } from "../../picture/model/next-request.ts";
import { REDIS_PROGRAMS } from "../../picture/systems/redis/programs.ts";
import { ZOOKEEPER_PROGRAMS } from "../../picture/systems/zookeeper/programs.ts";

const PROGRAMS: Partial<Record<PicturedSystem, ProgramWords>> = {
  etcd: ETCD_PROGRAMS,
  redis: REDIS_PROGRAMS,
  zookeeper: ZOOKEEPER_PROGRAMS,
};

/** The steps that the whole stack passes over, for each client. */
export function localStepsIn({ lab }: Mirror): Record<ProcessId, string[]> {
  const system = lab && pictureOfLock(lab.lab as LabSystem);
  const programs = system && PROGRAMS[system];
  return programs ? localStepsOf(lab, programs) : {};
}
