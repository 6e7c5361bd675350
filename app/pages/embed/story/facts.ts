/** What the protocol reads from a film. */
import type { Micros, StepKind } from "../../../../engine/index.ts";
import { type Film, heardLeader, instantsOf, programsAt, serversAt, spansOf } from "../../../../engine/replay.ts";
import { committedOf } from "../events.ts";
import type { Facts } from "../show.ts";

export function factsIn(film: Film, at: Micros): Omit<Facts, "broken"> {
  const leader = heardLeader(film, at);
  const programs = programsAt(film, at);
  const holds = programs.find(({ place }) => place === 0)?.id ?? null;
  const believes = programs.filter((program) => program.believes).map(({ id }) => id);
  return {
    leader: { id: leader?.id ?? null, term: leader?.term ?? null },
    lock: programs.length === 0 ? null : { holds, believes },
    committed: committedOf(serversAt(film, at)),
  };
}

/** A film has only the events that its stage shows. */
export function stepsIn(film: Film, kind: StepKind): Micros[] {
  const { servers, programs, trips, endsAt } = film;
  const messages = trips.flatMap(({ at, takes }) => [at, at + takes]);
  if (kind === "message") return messages;
  if (kind === "event") return [...messages, ...instantsOf(film)];
  const spans =
    kind === "role"
      ? servers.flatMap(({ shots }) => spansOf(shots, endsAt, ({ role }) => role))
      : programs.flatMap(({ shots }) =>
          spansOf(shots, endsAt, ({ place, believes, step }) =>
            kind === "lock" ? `${place} ${believes}` : (kind === "step:*" || kind === `step:${step}`) && step,
          ),
        );
  return spans.map(({ from }) => from);
}
