/** What the protocol reads from a film. */
import type { Micros, StepKind } from "../../../engine/index.ts";
import { type Replay, heardLeader, instantsOf, programsAt, serversAt, spansOf } from "../../../engine/replay.ts";
import { committedOf } from "../../pages/embed/events.ts";
import type { Facts } from "../../pages/embed/show.ts";

export function factsIn(replay: Replay, at: Micros): Omit<Facts, "broken"> {
  const leader = heardLeader(replay, at);
  const programs = programsAt(replay, at);
  const holds = programs.find(({ place }) => place === 0)?.id ?? null;
  const believes = programs.filter((program) => program.believes).map(({ id }) => id);
  return {
    leader: { id: leader?.id ?? null, term: leader?.term ?? null },
    lock: programs.length === 0 ? null : { holds, believes },
    committed: committedOf(serversAt(replay, at)),
  };
}

/** A film has only the events that its stage shows. */
export function stepsIn(replay: Replay, kind: StepKind): Micros[] {
  const { servers, programs, trips, endsAt } = replay;
  const messages = trips.flatMap(({ at, takes }) => [at, at + takes]);
  if (kind === "message") return messages;
  if (kind === "event") return [...messages, ...instantsOf(replay)];
  const spans =
    kind === "role"
      ? servers.flatMap(({ samples }) => spansOf(samples, endsAt, ({ role }) => role))
      : programs.flatMap(({ samples }) =>
          spansOf(samples, endsAt, ({ place, believes, step }) =>
            kind === "lock" ? `${place} ${believes}` : (kind === "step:*" || kind === `step:${step}`) && step,
          ),
        );
  return spans.map(({ from }) => from);
}
