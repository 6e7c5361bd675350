/** Words one instant of a run as the sandbox does: what arrived, what the receiver did, and what it sent. */
import { type Micros, nameIn, type Note } from "../../../../engine/index.ts";
import type { RecordedFlight, Replay } from "../../../../engine/api/replay.ts";
import type { Language } from "../../../i18n/language.ts";
import { FLIGHT_MESSAGES, flightName } from "../../../views/live/cluster/flight-labels.ts";
import { noteText } from "../../../views/picture/headline/note-text.ts";
import { BOARD_MESSAGES } from "./messages.ts";

/** Empty if nothing happens at that instant. */
export function captionAt({ protocol, account }: Replay, at: Micros, language: Language): string {
  const messages = BOARD_MESSAGES[language.lang];
  const { flights = [], notes = [] } = protocol ?? {};
  const ended = flights.filter(({ endsAt }) => endsAt === at);
  const received = ended.filter(({ lost }) => lost === null);
  const sent = flights.filter(({ sentAt, endsAt }) => sentAt === at && endsAt !== at);
  /** The messages of a broadcast get the same title. */
  const titleOf = (flight: RecordedFlight, among: readonly RecordedFlight[]): string => {
    const kind = flightName(language, flight);
    const alike = among.filter((one) => one.from === flight.from && flightName(language, one) === kind);
    const receivers = new Set(alike.map(({ to }) => nameIn(account, to)));
    return FLIGHT_MESSAGES[language.lang].flightTitle(
      kind,
      nameIn(account, flight.from),
      language.list([...receivers]),
    );
  };
  const describeLoss = (flight: RecordedFlight): string[] => {
    if (flight.lost === null) return [];
    const alike = ended.filter(({ lost }) => lost === flight.lost);
    return [messages.lost(titleOf(flight, alike), language.text(`flight.lost.${flight.lost}`))];
  };
  const describeNote = (note: Note): string => {
    const { what, process, figures } = note;
    // The sandbox adds that a majority has stored the entry, which may be false with a rule off.
    if (what === "committed") return messages.commits(String(process), Number(figures["index"]));
    if (what !== "voted" && what !== "pre-voted") return noteText(note, account, language).title;
    // The sandbox also compares the two logs, for which a caption has no room.
    const sentence = what === "voted" ? messages.votes : messages.preVotes;
    return sentence(String(process), String(figures["for"]), Number(figures["term"]));
  };
  const outcome = account.events.findLast((event) => event.at === at) ?? notes.findLast((note) => note.at === at);
  const sentences = new Set([
    ...received.map((flight) => messages.received(titleOf(flight, received))),
    ...(outcome ? [describeNote(outcome)] : []),
    ...sent.map((flight) => messages.sent(titleOf(flight, sent))),
    ...ended.flatMap(describeLoss),
  ]);
  return [...sentences].join(" ");
}
