/** The steps of checking a repair, which the board and marking share. */
import { type FixChallenge, type Judgement, judgeRepair, type Repair } from "../../../../engine/api/challenge.ts";
import type { Untested } from "../../../../engine/api/lock-labs.ts";
import { labOfRepair } from "../../../shared/challenge/fix-file.ts";
import { type Prepared, prepareProgram } from "../../failures/program.ts";
import type { Pass } from "../../../views/report/pass.ts";
import { refusalIn, specFor } from "../../failures/search.ts";
import { refuseDriver } from "./refuse-driver.ts";

export async function prepareRepair({ subject, engine }: FixChallenge, repair: Repair): Promise<Prepared> {
  const prepared =
    typeof repair === "string" || "program" in subject
      ? refuseDriver(await prepareProgram(String(repair)))
      : { spec: specFor({ seed: 1 }, labOfRepair(subject, repair)) };
  return "spec" in prepared && engine ? { ...prepared, spec: { ...prepared.spec, engine } } : prepared;
}

export function judgePass(challenge: FixChallenge, { plan, jobs, status }: Pass): Judgement | undefined {
  return plan ? judgeRepair(challenge, { plan, jobs, isRunning: status === "running" }) : undefined;
}

export function problemIn(pass: Pass): Untested | undefined {
  const refusal = refusalIn(pass);
  return refusal && { untested: refusal.error ?? "", line: refusal.line ?? 0 };
}
