/** Finds the cause of the election whose steps are shown, and words it as their first. */
import { causeAt, causeWords, type ElectionCause, PAST, PRESENT } from "../../../../../engine/api/election-causes.ts";
import type { ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages, inLang } from "../../../../i18n/messages.ts";
import { namer } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Chain } from "../../model/chain.ts";

const MESSAGES = defineMessages({ en: { lateVotes: "votes come back too late" }, zh: { lateVotes: "选票回来得太晚" } });

export function causeOf({ legs: [first] }: Pick<Chain, "legs">, { cost, status }: Mirror): ElectionCause | undefined {
  if (first !== undefined) return causeAt(cost.causes.values(), first.start, first.from);
  return [...cost.causes.values()].findLast(({ candidate, at }) => candidate === null && at >= status.since);
}

/** Late votes are no one member's fault. */
export function culpritOf(cause: ElectionCause | undefined): ProcessId | undefined {
  const [first] = cause?.obstacles ?? [];
  if (first === undefined || cause?.hasLateVotes) return undefined;
  const isOfRaiser = first.kind === "return" || (first.kind === "higher-term" && first.because === undefined);
  return isOfRaiser ? first.others[0] : (cause?.leader ?? undefined);
}

/** Null if no cause is certain. */
export function causeText(chain: Pick<Chain, "legs">, view: Mirror, lang: Lang): string | null {
  const cause = causeOf(chain, view);
  if (cause === undefined) return null;
  if (cause.hasLateVotes && cause.is === "silence") return MESSAGES[lang].lateVotes;
  const words = causeWords(cause, mayBeOver(cause, view) ? PAST : PRESENT, namer(view, "short"));
  return words && inLang(words, lang);
}

/** "n1 is down" would be false once n1 has restarted. The fault that made a member raise the term came before that. */
function mayBeOver({ obstacles: [first] }: ElectionCause, { notes }: Mirror): boolean {
  if (first?.kind === "higher-term" && first.because !== undefined) return true;
  return notes.some(({ means, at }) => means === "fault" && at > (first?.at ?? Infinity));
}
