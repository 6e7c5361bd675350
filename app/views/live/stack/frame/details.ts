/** The headlines for following and stepping. A step is worded by comparing the run before it with the run after it. */
import { clientName } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { clientRows, hasLock } from "../../../stage/lock/card-model.ts";
import { doingText, nextRequestOf, type ProgramWords } from "../../../picture/model/next-request.ts";
import type { StackModel } from "../../../picture/model/stack-model.ts";
import type { FollowedText, LiveDetails, TakenStep } from "../live-system.ts";
import { DETAIL_MESSAGES } from "./detail-messages.ts";

/** What only the system can say. */
export interface OwnDetails {
  readonly programs: ProgramWords;
  /** The headline of a followed key, lease or cell. Null if the view no longer has it. */
  readonly followedText: (view: Mirror, model: StackModel, language: Language) => FollowedText | null;
  /** What the servers made of the step's request. Null if that is not worth a word. */
  readonly stepEffect: (step: TakenStep, lang: Lang) => { readonly text: string; readonly isFailure?: true } | null;
  /** What else has happened on the way. */
  readonly stepRemark: (step: TakenStep, lang: Lang) => string | null;
}

export function detailsOf(system: OwnDetails): LiveDetails {
  return {
    followed(view, model, language) {
      const client = model.cards.find(({ id }) => model.followed?.kind === "client" && id === model.followed.id);
      if (client === undefined) return system.followedText(view, model, language);
      const [belief, truth] = client.card.text;
      const detail = [doingText(client.doing, language.lang), client.where, truth].filter(Boolean).join(" · ");
      return { title: DETAIL_MESSAGES[language.lang].followed.client(clientName(client.id), belief), detail };
    },
    step(step, lang) {
      const did = outcomeOf(system, step, lang);
      return did === null
        ? null
        : { did, title: did + DETAIL_MESSAGES[lang].step.next, remark: system.stepRemark(step, lang) };
    },
  };
}

/** The most important change comes first. */
function outcomeOf(system: OwnDetails, step: TakenStep, lang: Lang): string | null {
  const {
    before,
    after: { lab },
    client: id,
  } = step;
  if (before.lab === null || lab === null) return null;
  const messages = DETAIL_MESSAGES[lang].step;
  const who = clientName(id);
  const was = before.lab.clients.find((client) => client.id === id);
  const row = clientRows(lab).find(({ client }) => client.id === id);
  if (was === undefined || row === undefined) return null;
  const { client, watches } = row;
  const effect = system.stepEffect(step, lang);
  const write = lab.resource?.writes.findLast((one) => one.client === id && one.at > before.at);
  const hasRead = lab.resource?.counter?.reads.some((one) => one.client === id && one.at > before.at);
  const isLock = hasLock(lab);
  if (isLock && client.believes && !was.believes) return messages.holds(who);
  if (write !== undefined) return (write.fate === "refused" ? messages.refused : messages.counted)(who);
  if (effect?.isFailure) return effect.text;
  if (client.state === "gave-up" && was.state !== "gave-up")
    return (was.believes ? messages.lost : messages.gaveUp)(who);
  if (effect !== null) return effect.text;
  if (client.notifications > was.notifications) return messages.woke(who);
  if (client.state === "waiting" && watches !== null) return messages.waits(who, clientName(watches));
  if (hasRead) return messages.read(who);
  return messages.ran(who, nextRequestOf(was, before.lab, system.programs, lang) ?? "");
}
