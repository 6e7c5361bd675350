import type { Lang } from "../../../i18n/lang.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import type { Chain, StepModel } from "../model/chain.ts";
import type { Headline } from "./rule.ts";

/** A headline's two lines as the whole stack shows them. The first is a whole sentence, or two short ones. */
export function stated({ title, detail, isRunOn }: Headline, lang: Lang): Pick<Headline, "title" | "detail"> {
  const { stop, space } = LOCK_MESSAGES[lang];
  const sentence = /[.?。？]$/.test(title) ? title : title + stop;
  return isRunOn ? { title: sentence + space + detail, detail: "" } : { title: sentence, detail };
}

/** The steps after a failure will not come, and a reason takes the place of those that are held up. */
export function statedSteps(
  { isReason }: Headline,
  { kind }: Chain,
  steps: readonly StepModel[],
): readonly StepModel[] {
  // A failed election is tried again.
  const hasStopped = kind !== "election" && (isReason === true || steps.some(({ state }) => state === "failed"));
  return hasStopped ? steps.filter(({ state }) => state !== "to-come") : steps;
}
