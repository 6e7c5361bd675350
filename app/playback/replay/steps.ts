import type { Micros, StepKind } from "../../../engine/index.ts";
import { instantsOf, type Replay, spansOf } from "../../../engine/api/replay.ts";

/** A replay has only the events that its stage shows. */
export function stepTimes(replay: Replay, kind: StepKind): Micros[] {
  const { servers, programs, messages: trips, endsAt } = replay;
  const messages = trips.flatMap(({ at, duration }) => [at, at + duration]);
  if (kind === "message") return messages;
  if (kind === "event") return [...messages, ...instantsOf(replay)];
  const spans =
    kind === "role"
      ? servers.flatMap(({ samples }) => spansOf(samples, endsAt, ({ role }) => role))
      : programs.flatMap(({ samples }) =>
          spansOf(samples, endsAt, ({ place, standing, step }) =>
            kind === "lock" ? `${place} ${standing}` : (kind === "step:*" || kind === `step:${step}`) && step,
          ),
        );
  return spans.map(({ from }) => from);
}
