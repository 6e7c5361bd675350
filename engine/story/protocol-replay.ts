/** The part of a replay that explains single messages and votes. It is too large to ship, so only challenges have it. */
import type { Micros } from "../base/units.ts";
import type { Candidacy, Flight, Note, ViolationView } from "../trace/view.ts";
import type { Track } from "./track.ts";

export interface RecordedFlight extends Pick<Flight, "id" | "kind" | "from" | "to" | "term" | "entryCount" | "sentAt"> {
  /** When it was delivered or lost. Null if the run ends first. */
  readonly endsAt: Micros | null;
  readonly lost: Flight["lost"];
}

export interface ProtocolReplay {
  readonly flights: readonly RecordedFlight[];
  /** The lines of the sandbox's event log. */
  readonly notes: readonly Note[];
  /** The times inside a candidacy are the simulation's. */
  readonly candidacies: Track<readonly Candidacy[]>;
  readonly violation: ViolationView | null;
}
