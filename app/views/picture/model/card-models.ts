/** What the cards of a view's lock clients say. */
import { clientName, isDown, isIsolated, type LabClientView, type LabView } from "../../../../engine/index.ts";
import { lineOfStep, mainThreadOf } from "../../../../engine/api/lock-labs.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { type Doing, doingOf, type ProgramWords } from "./next-request.ts";
import { cardModel, type ClientRow, clientRows, statusText } from "../../stage/lock/card-model.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { tileStateOf } from "../../stage/lock/tile-state.ts";
import type { ClientModel } from "./client-model.ts";
import { STACK_MESSAGES } from "./messages.ts";
import { STORY_MESSAGES } from "../../stage/words/messages.ts";
import type { StackOptions } from "./stack-model.ts";

/** Why a client gets no further, or has given up. */
export interface Trouble {
  /** The server that it waits for. */
  readonly where?: string;
  readonly sentence?: string | undefined;
  /** For its stamp, longest first. */
  readonly short?: readonly string[];
  readonly denial?: readonly string[];
}

interface Context extends StackOptions {
  readonly language: Language;
  readonly programs: ProgramWords;
  readonly troubleOf: (row: ClientRow) => Trouble;
}

export function clientModels(view: Mirror, lab: LabView, context: Context): ClientModel[] {
  const { language } = context;
  const { lang } = language;
  return clientRows(lab).map((row) => {
    const { client } = row;
    const { id, liveness } = client;
    const card = cardModel(language, lab, accountFor(view), row, null);
    const { where = "", sentence, short: trouble = [], denial } = context.troubleOf(row);
    const isCutOff = isIsolated(id, view.memberIds, view.cuts);
    const fault = isDown(liveness) ? "crashed" : liveness === "paused" ? "paused" : isCutOff ? "partitioned" : null;
    return {
      id,
      label: STORY_MESSAGES[lang].program(clientName(id)),
      card: { ...card, text: [card.text[0], sentence ?? card.text[1]] },
      tile: { id, state: tileStateOf(client), description: statusText(language, row) },
      where: fault === null ? where : LOCK_MESSAGES[lang][fault],
      trouble,
      ...(denial && { denial }),
      doing: doingIn(client, lab, context),
    };
  });
}

function doingIn(
  client: LabClientView,
  lab: LabView,
  { language: { lang }, isStepping, source, programs }: Context,
): Doing {
  const isAsleep = client.liveness === "running" && mainThreadOf(client)?.waits === "event";
  if (isStepping && isAsleep) return { is: "next", request: STACK_MESSAGES[lang].untilAwake };
  const lineOf = (step: string): string | undefined => source?.split("\n")[(lineOfStep(step) ?? 0) - 1]?.trim();
  return doingOf(client, lab, programs, lang, source === undefined ? undefined : lineOf);
}
