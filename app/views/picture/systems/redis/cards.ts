/** The clients' cards on Redis. */
import { type LabClientView, present, type ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { STORY_MESSAGES } from "../../../stage/words/messages.ts";
import { clientModels } from "../../model/card-models.ts";
import type { ClientModel } from "../../model/client-model.ts";
import type { StackOptions } from "../../model/stack-model.ts";
import { hasExpired, keyOn, namedInstead } from "./facts.ts";
import { REDIS_PROGRAMS, redisTrouble, replacedDenial } from "./programs.ts";

export function redisCards(view: Mirror, language: Language, options: StackOptions): ClientModel[] {
  const { lang } = language;
  const lab = present(view.lab, "lock clients");
  const cards = clientModels(view, lab, {
    ...options,
    language,
    programs: REDIS_PROGRAMS,
    troubleOf: ({ client }) => redisTrouble(view, client, lang),
  });
  const named = namedInstead(view);
  if (named === null) return cards;
  return cards.map((model) => {
    const client = lab.clients.find(({ id }) => id === model.id);
    return judgedBy(named, view, present(client, "a card's client"), model, lang);
  });
}

/** The lab's holder is a replaced primary's here, so the key of the server that the sentinel names judges a belief. */
function judgedBy(named: ProcessId, view: Mirror, client: LabClientView, whole: ClientModel, lang: Lang): ClientModel {
  const { denial: _denial, ...model } = whole;
  const { card } = model;
  const [belief] = card.text;
  if (card.isTrue === undefined) {
    const namesHolder = card.isDown || client.standing === "waiting" || client.standing === "unaware";
    return namesHolder && model.trouble.length === 0 ? { ...model, card: { ...card, text: [belief, ""] } } : model;
  }
  const { yes, no } = STORY_MESSAGES[lang];
  const key = keyOn(view, named);
  const isTrue = key?.value === client.identity && !hasExpired(view, named, key);
  const denial = isTrue ? undefined : replacedDenial(view, client, lang);
  return {
    ...model,
    card: { ...card, isTrue, text: [belief, isTrue ? yes : (denial?.[0] ?? no)] },
    ...(denial && { denial }),
  };
}
