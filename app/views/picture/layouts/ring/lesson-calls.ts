/** A client's card in a lesson. It keeps the call before the latest, because a caption often sets the two side by side. */
import { clientName, type ClientView, type RegisterCall } from "../../../../../engine/index.ts";
import { isStale, type Replay } from "../../../../../engine/api/replay.ts";
import { shorten } from "../../../../shared/shorten.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Box } from "../../marks/geometry.ts";
import type { Mark, Paint } from "../../marks/marks.ts";
import type { Moment } from "../../scene/moment.ts";
import { placeIn, words } from "../../marks/pieces.ts";
import type { Type, Wordings } from "../../marks/text-fit.ts";
import { cardPlate, type ClientFace, clientFace, statusOf } from "./client-face.ts";
import { REGISTER_MESSAGES } from "../../systems/register/messages.ts";
import { VALUE_SHOWN } from "../../systems/register/step-text.ts";
import { RING_WORDS } from "./lesson-messages.ts";

const LETTER: Type = { size: 17, weight: 700 };
const REQUEST: Type = { size: 13, weight: 700 };
const RESULT: Type = { size: 13, weight: 500 };
const CARD = { letter: 26, padding: 7, gap: 5, line: 19, listFrom: 104 };
/** For a card that has no room for a word. */
const SIGNS: Readonly<Record<RegisterCall["outcome"], string>> = {
  pending: "…",
  done: "OK",
  refused: "×",
  unknown: "?",
};

interface Line {
  /** The long wording, and the short one. */
  readonly requests: readonly [string, string];
  readonly results: Wordings;
  readonly paint: Paint;
}

/** The clients that have asked last, in the order of their names. */
export function latestCallers({ clientIds, clients }: Mirror, count: number): ClientView[] {
  const askers = clientIds.flatMap((id) => clients.get(id) ?? []).filter(({ requests }) => requests.length > 0);
  const askedAt = ({ requests }: ClientView): number => requests.at(-1)?.askedAt ?? 0;
  const latest = askers.toSorted((a, b) => askedAt(b) - askedAt(a)).slice(0, count);
  return askers.filter((client) => latest.includes(client));
}

export function callsFace(moment: Moment, replay: Replay, client: ClientView, box: Box): ClientFace {
  const { ruler, language } = moment;
  const usual = clientFace(moment, client, box);
  const calls = client.requests.slice(-2);
  const isOrdinary = calls.length < 2 && !calls.some((call) => isStale(call, replay));
  if (isOrdinary || client.liveness !== "running" || box.width < CARD.listFrom) return usual;
  const lines = calls.map((call) => lineOf(moment, client, call, isStale(call, replay)));
  const top = box.y + (box.height - lines.length * CARD.line) / 2;
  const width = box.width - CARD.letter - CARD.padding;
  const isLong = lines.every(
    ({ requests: [request], results }) =>
      ruler.roomFor(request, REQUEST) + CARD.gap + ruler.roomFor(results.at(-2) ?? "", RESULT) <= width,
  );
  const marksOf = ({ requests, results, paint }: Line, i: number): Mark[] => {
    const line = { x: box.x + CARD.letter, y: top + i * CARD.line, width, height: CARD.line };
    const asked = words(ruler, requests[isLong ? 0 : 1], REQUEST, "ink", { room: isLong ? width : width / 2 });
    const room = width - asked.width - CARD.gap;
    const result = words(ruler, ruler.fit(results, RESULT, room), RESULT, paint, { room });
    return [...placeIn(asked, line, "start"), ...placeIn(result, line, "end")];
  };
  const name = clientName(client.id);
  const said = lines.map(({ requests, results }) => `${requests[0]}, ${results[0]}`);
  return {
    ...usual,
    label: `${REGISTER_MESSAGES[language.lang].client(name)}: ${said.join("; ")}`,
    marks: [
      cardPlate(box),
      ...placeIn(words(ruler, name, LETTER, "ink"), { ...box, width: CARD.letter }),
      ...lines.flatMap(marksOf),
    ],
  };
}

function lineOf({ view, language: { lang } }: Moment, client: ClientView, call: RegisterCall, isOld: boolean): Line {
  const messages = REGISTER_MESSAGES[lang];
  const { does, outcome } = call;
  const value = shorten(call.value ?? "", VALUE_SHOWN);
  const status = isOld ? RING_WORDS[lang].stale(messages.got(value), value) : statusOf(view, client, call, lang);
  const isRead = does === "read" && outcome === "done" && call.value !== null;
  const isBad = isOld || outcome === "refused" || outcome === "unknown";
  return {
    requests: does === "read" ? [messages.read, messages.read] : [messages.write(value), value],
    results: [...status, isRead ? value : SIGNS[outcome]],
    paint: isBad ? "danger-ink" : outcome === "done" ? "keeping-ink" : "ink-2",
  };
}
