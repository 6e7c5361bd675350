/** A client's card: its latest request, and what the client knows of it. */
import { clientName, type ClientView, type ProcessId, type RegisterCall } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { legsOf } from "../../model/hops.ts";
import type { Box } from "../../marks/geometry.ts";
import { CARD_EDGE, type Figure, type Mark, plate } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { Moment } from "../../scene/moment.ts";
import { column, placeIn, words } from "../../marks/pieces.ts";
import type { Type, Wordings } from "../../marks/text-fit.ts";
import { callOf } from "../../systems/register/chains.ts";
import { REGISTER_MESSAGES } from "../../systems/register/messages.ts";

export interface ClientFace extends Figure {
  readonly id: ProcessId;
  /** The accessible name. */
  readonly label: string;
}

const REQUEST: Type = { size: 15, weight: 700 };
const STATUS: Type = { size: 13 };

export const cardPlate = (box: Box): Mark =>
  plate(box, { radius: 12, fill: "raised", edge: CARD_EDGE, shadow: "resting" });

export function clientFace({ view, ruler, language: { lang } }: Moment, client: ClientView, box: Box): ClientFace {
  const messages = REGISTER_MESSAGES[lang];
  const name = clientName(client.id);
  const call = client.requests.at(-1);
  const request = call?.does === "read" ? messages.read : messages.write(call?.value ?? "");
  const titles =
    call === undefined
      ? [messages.client(name)]
      : [`${name}: ${request}`, `${name}: ${call.does === "read" ? request : call.value}`];
  const status = statusOf(view, client, call, lang);
  const hasFailed = call?.outcome === "refused" || call?.outcome === "unknown" || client.liveness !== "running";
  const room = box.width - 8;
  const title = ruler.fit(titles, REQUEST, room);
  const lines = column(
    1,
    words(ruler, title, ruler.shrink(title, REQUEST, room), "ink", { room }),
    words(ruler, ruler.fit(status, STATUS, room), STATUS, hasFailed ? "danger-ink" : "ink-2", { room }),
  );
  return {
    id: client.id,
    label: `${messages.client(name)}: ${call ? `${request}, ` : ""}${status[0]}`,
    part: ["card", name],
    box,
    marks: [cardPlate(box), ...placeIn(lines, box)],
  };
}

export function statusOf(view: Mirror, client: ClientView, call: RegisterCall | undefined, lang: Lang): Wordings {
  const { requests, step, liveness } = client;
  const messages = REGISTER_MESSAGES[lang];
  if (liveness !== "running") return liveness === "paused" ? PICTURE_MESSAGES[lang].paused : messages.crashed;
  if (call === undefined) return messages.idle;
  const { outcome, does, value, member, why } = call;
  if (outcome === "pending") {
    // While several requests are open, the client's step may be that of an earlier one.
    const isOnly = requests.every((one) => one === call || one.outcome !== "pending");
    const isSent = (isOnly && step === "await") || legsOf(view).some((leg) => callOf(view, [leg]) === call);
    return isSent && member !== null ? messages.waits(member) : messages.connecting;
  }
  if (outcome === "done" && does === "read") return value === null ? messages.unset : [messages.got(value)];
  if (outcome === "done") return [messages.done];
  if (outcome === "refused") return why?.startsWith("connect") ? messages.unsent : [messages.refused];
  return does === "read" ? messages.unanswered : messages.unknown;
}
