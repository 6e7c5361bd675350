/** What the cards of a view's lock clients say. */
import { clientName, isDown, isIsolated, type LabClientView, type LabView } from "../../../../engine/index.ts";
import { lineOfStep, mainThreadOf } from "../../../../engine/lock-labs.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { waitOf } from "../waits/waits.ts";
import { lapseOf, setbackOf } from "../waits/setbacks.ts";
import { waitText } from "../waits/stalls.ts";
import { type Doing, doingOf } from "./next-request.ts";
import { cardModel, clientRows, statusText } from "../lock/card-model.ts";
import { LOCK_MESSAGES } from "../lock/messages.ts";
import { pendingRevocation } from "./revocation.ts";
import { tileStateOf } from "../lock/tile-state.ts";
import type { ClientModel } from "./client-model.ts";
import { STACK_MESSAGES } from "./messages.ts";
import { STORY_MESSAGES } from "../words/messages.ts";

interface Context {
  readonly language: Language;
  readonly isStepping: boolean;
  /** The text of a user's program. */
  readonly source: string | undefined;
}

export function clientModels(view: Mirror, lab: LabView, context: Context): ClientModel[] {
  const { language } = context;
  const { lang } = language;
  const revocation = pendingRevocation(view);
  return clientRows(lab).map((row) => {
    const { client, holds } = row;
    const { id, believes, liveness } = client;
    const card = cardModel(language, lab, accountFor(view), row, null);
    const wait = waitOf(view, id);
    const { where = "", stall, cause } = wait === null ? {} : waitText(view, wait, language);
    const warning = revocation && holds ? STACK_MESSAGES[lang].onlyUntil(revocation.index) : undefined;
    const news = believes ? warning : stall;
    const reason = setbackOf(view, client, lang) ?? lapseOf(view, client, lang);
    const trouble = [...(believes ? [] : (reason?.short ?? [])), ...(cause === undefined ? [] : [cause])];
    const isCutOff = isIsolated(id, view.memberIds, view.cuts);
    const fault = isDown(liveness) ? "crashed" : liveness === "paused" ? "paused" : isCutOff ? "partitioned" : null;
    return {
      id,
      label: STORY_MESSAGES[lang].program(clientName(id)),
      card: { ...card, text: [card.text[0], news ?? (believes ? undefined : reason?.sentence) ?? card.text[1]] },
      tile: { id, state: tileStateOf(client), description: statusText(language, row) },
      where: fault === null ? where : LOCK_MESSAGES[lang][fault],
      trouble,
      doing: doingIn(client, lab, context),
    };
  });
}

function doingIn(client: LabClientView, lab: LabView, { language: { lang }, isStepping, source }: Context): Doing {
  const isAsleep = client.liveness === "running" && mainThreadOf(client)?.waits === "event";
  if (isStepping && isAsleep) return { is: "next", request: STACK_MESSAGES[lang].untilAwake };
  const lineOf = (step: string): string | undefined => source?.split("\n")[(lineOfStep(step) ?? 0) - 1]?.trim();
  return doingOf(client, lab, lang, source === undefined ? undefined : lineOf);
}
