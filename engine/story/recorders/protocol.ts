/** Records every message, note and vote of a run. */
import type { Micros } from "../../base/units.ts";
import type { ViewSample } from "../../run/fold/fold.ts";
import type { MessageId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { Candidacy, Flight, Note, ViolationView } from "../../trace/view.ts";
import type { ProtocolReplay, RecordedFlight } from "../protocol-replay.ts";
import type { TrackWriter } from "./track-writer.ts";

export class ProtocolRecorder {
  readonly #startsAt: Micros;
  readonly #flights = new Map<MessageId, RecordedFlight>();
  readonly #notes: Note[] = [];
  readonly #candidacies: TrackWriter<readonly Candidacy[]> = [];

  constructor(startsAt: Micros) {
    this.#startsAt = startsAt;
  }

  add({ at, event }: TraceEvent): void {
    if (event.type !== "delivered" && event.type !== "lost") return;
    const flight = this.#flights.get(event.message);
    if (flight?.endsAt !== null) return;
    const lost = event.type === "lost" ? event.why : null;
    this.#flights.set(flight.id, { ...flight, endsAt: at - this.#startsAt, lost });
  }

  sample({ at, flights, notes }: ViewSample, candidacies: readonly Candidacy[]): void {
    const now = at - this.#startsAt;
    for (const flight of flights) this.#addFlight(flight);
    for (const note of notes) this.#notes.push({ ...note, at: note.at - this.#startsAt });
    const last = this.#candidacies.at(-1)?.[1];
    if (last === undefined || candidacies.some((one, i) => one !== last[i])) this.#candidacies.push([now, candidacies]);
  }

  replay(violation: ViolationView | null): ProtocolReplay {
    return {
      flights: [...this.#flights.values()],
      notes: this.#notes,
      candidacies: this.#candidacies,
      violation: violation && { ...violation, at: violation.at - this.#startsAt },
    };
  }

  #addFlight(flight: Flight): void {
    const { id, kind, from, to, term, entryCount, lost } = flight;
    if (this.#flights.has(id) || kind === "connect" || kind === "close") return;
    const sentAt = flight.sentAt - this.#startsAt;
    this.#flights.set(id, {
      id,
      kind,
      from,
      to,
      term,
      entryCount,
      sentAt,
      lost,
      endsAt: lost === null ? null : sentAt,
    });
  }
}
