/** Says why a lock client has just given up, from the lab's own view. etcd knows its requests, and says more. */
import { clientName, isDown, type LabClientView, type Setback } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { causeOf, SETBACK_MESSAGES } from "../../stage/waits/setbacks.ts";
import type { Trouble } from "./card-models.ts";

/** The end of a sentence, and then the wordings for a card's stamp. */
type SetbackCause = readonly string[];

/** @param ownCause the system's cause, unless it was the client's deadline or its fencing token */
export function setbackTrouble(
  view: Mirror,
  client: LabClientView,
  lang: Lang,
  ownCause: (setback: Setback) => SetbackCause | undefined,
): Trouble {
  const { id, setback } = client;
  if (view.lab === null || setback === undefined || isDown(client.liveness)) return {};
  const messages = SETBACK_MESSAGES[lang];
  const shared = causeOf(view, view.lab, client);
  const own =
    shared === "refused" ? messages.causes.refused : shared === "late" ? messages.causes.overdue : ownCause(setback);
  const [cause, ...short] = own ?? [];
  return cause === undefined
    ? {}
    : { sentence: (setback.wasWorking ? messages.lost : messages.gaveUp)(clientName(id), cause), short };
}
