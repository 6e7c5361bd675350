import { faultsToSearch, type FixChallenge, type Judgement, type Repair } from "../../../engine/api/challenge.ts";
import type { Untested } from "../../../engine/api/lock-labs.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize } from "../../i18n/messages.ts";
import { judgePass, prepareRepair, problemIn } from "../challenge/fix/check.ts";
import { shortfallText } from "../challenge/fix/shortfall.ts";
import { CHALLENGE_MESSAGES } from "../challenge/messages.ts";
import type { Pass } from "../../views/report/pass.ts";
import { Search } from "../failures/search.ts";
import { endIdleWorkers } from "../failures/worker.ts";
import { MARK_MESSAGES } from "./messages.ts";
import type { Verdict } from "./verdict.ts";

/** Judges with the board's search. Calls must not overlap. */
export async function judgeFix(challenge: FixChallenge, repair: Repair, signal: AbortSignal): Promise<Verdict> {
  const prepared = await prepareRepair(challenge, repair);
  if ("untested" in prepared) return refused(prepared);
  signal.throwIfAborted();
  const pass = await searchToEnd(new Search(prepared.spec, faultsToSearch(challenge)), signal);
  const problem = problemIn(pass);
  if (problem) return refused(problem);
  if (pass.status === "failed") throw pass.error;
  const judgement = judgePass(challenge, pass);
  if (judgement?.isSolved) return { outcome: "solved" };
  // The judgement holds whole runs, so a row keeps only its wording.
  const reasons = { en: reasonOf(challenge, judgement, "en"), "zh-CN": reasonOf(challenge, judgement, "zh-CN") };
  return { outcome: "unsolved", reason: (lang) => reasons[lang] };
}

function refused({ line, untested }: Untested): Verdict {
  return { outcome: "unsolved", reason: (lang) => CHALLENGE_MESSAGES[lang].line(line, untested) };
}

async function searchToEnd(search: Search, signal: AbortSignal): Promise<Pass> {
  const cancel = (): void => search.cancel();
  signal.addEventListener("abort", cancel);
  const pass = await new Promise<Pass>((resolve) => {
    search.store.subscribe(({ singles }) => singles.status === "running" || resolve(singles));
    search.start("singles");
  });
  signal.removeEventListener("abort", cancel);
  if (pass.status !== "done") {
    // The workers may still be running this program, and the next row must not inherit them.
    cancel();
    endIdleWorkers();
  }
  return pass;
}

function reasonOf({ goals }: FixChallenge, judgement: Judgement | undefined, lang: Lang): string {
  const messages = CHALLENGE_MESSAGES[lang];
  const { cells = [], shortfall } = judgement ?? {};
  const violated = goals.find((_, i) => cells[i]?.verdict === "violated");
  if (shortfall && !violated) return shortfallText(shortfall, lang);
  const missed = violated ?? goals.find((_, i) => cells[i]?.verdict !== "held");
  return missed ? MARK_MESSAGES[lang].missed(localize(missed.text, lang)) : messages.unsolved;
}
