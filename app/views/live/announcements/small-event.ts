/** Words the last thing that happened between two views, when that was too small to be a scene. */
import { type Flight, isDown, type Micros, nameIn, type ProcessId } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { noteText } from "../../picture/headline/note-text.ts";
import { flightName } from "../cluster/flight-labels.ts";
import { ANNOUNCEMENT_MESSAGES } from "./messages.ts";
import { sentencesOf } from "./sentences.ts";

interface Happening {
  readonly at: Micros;
  readonly text: string;
}

type Source = (earlier: Mirror, later: Mirror, language: Language) => Happening[];

/** Among the happenings of one instant, a later source says more. */
const SOURCES: readonly Source[] = [fsyncs, departures, arrivals, notes];

/** Null if only time has passed. */
export function smallEvent(earlier: Mirror, later: Mirror, language: Language): string | null {
  const all = SOURCES.flatMap((source) => source(earlier, later, language));
  return all.toSorted((a, b) => a.at - b.at).at(-1)?.text ?? null;
}

function flightsOnlyIn(view: Mirror, other: Mirror): Flight[] {
  return [...view.flights.values()].filter(({ id }) => !other.flights.has(id));
}

const nameOf = (view: Mirror, id: ProcessId): string => nameIn(accountFor(view), id);

function departures(earlier: Mirror, later: Mirror, language: Language): Happening[] {
  const sent = flightsOnlyIn(later, earlier);
  const last = sent.toSorted((a, b) => a.sentAt - b.sentAt).at(-1);
  if (last === undefined) return [];
  const name = flightName(language, last);
  const receivers = sent
    .filter((flight) => flight.from === last.from && flightName(language, flight) === name)
    .map(({ to }) => nameOf(later, to));
  const { sends } = ANNOUNCEMENT_MESSAGES[language.lang];
  return [{ at: last.sentAt, text: sends(name, nameOf(later, last.from), language.list([...new Set(receivers)])) }];
}

function arrivals(earlier: Mirror, later: Mirror, language: Language): Happening[] {
  const { reaches, isLost } = ANNOUNCEMENT_MESSAGES[language.lang];
  return flightsOnlyIn(earlier, later).map((flight) => {
    const { from, to, lost, arrivesAt } = flight;
    const receiver = later.members.get(to) ?? later.clients.get(to);
    const words = lost !== null || (receiver && isDown(receiver.liveness)) ? isLost : reaches;
    const text = words(flightName(language, flight), nameOf(later, from), nameOf(later, to));
    return { at: Math.min(arrivesAt ?? later.at, later.at), text };
  });
}

/** The view has no time for an fsync. So it counts as the earliest happening. */
function fsyncs(earlier: Mirror, later: Mirror, { lang }: Language): Happening[] {
  return [...later.members.values()]
    .filter(({ id, fsyncs: open, liveness }) => !isDown(liveness) && open < (earlier.members.get(id)?.fsyncs ?? 0))
    .map(({ id }) => ({ at: earlier.at, text: ANNOUNCEMENT_MESSAGES[lang].stores(nameOf(later, id)) }));
}

function notes(earlier: Mirror, later: Mirror, language: Language): Happening[] {
  const known = earlier.notes.at(-1)?.event ?? -1;
  const fresh = later.notes.filter(({ event }) => event > known);
  const lastAt = fresh.at(-1)?.at;
  const note = fresh.findLast(({ at, means }) => at === lastAt && means !== "quiet") ?? fresh.at(-1);
  if (note === undefined) return [];
  const [text = ""] = sentencesOf(noteText(note, accountFor(later), language).title, later.topology);
  return [{ at: note.at, text }];
}
