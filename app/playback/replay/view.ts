/** Reads the view model from a replay. Times count from the story's start. */
import type { Micros, StepKind } from "../../../engine/index.ts";
import {
  activeLeader,
  cellAt,
  hasFile,
  instantsOf,
  primaryAt,
  programsAt,
  type Replay,
  serversAt,
  spansOf,
} from "../../../engine/replay.ts";
import { committedOf, type RunView, type Topic } from "../playback.ts";
import type { ReplayState } from "./state.ts";

export function viewOf(replay: Replay, at: Micros): RunView {
  const { broken } = replay;
  const leader = activeLeader(replay, at);
  const programs = programsAt(replay, at);
  const holds = programs.find(({ place }) => place === 0)?.id ?? null;
  const believes = programs.filter((program) => program.believes).map(({ id }) => id);
  return {
    leader: { id: leader?.id ?? primaryAt(replay, at), term: leader?.term ?? null },
    clients: programs.map(({ id }) => id),
    lock: programs.length === 0 ? null : { holds, believes },
    committed: committedOf(serversAt(replay, at)),
    violation: broken !== undefined && broken.at <= at ? broken.rule : null,
  };
}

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
          spansOf(samples, endsAt, ({ place, believes, step }) =>
            kind === "lock" ? `${place} ${believes}` : (kind === "step:*" || kind === `step:${step}`) && step,
          ),
        );
  return spans.map(({ from }) => from);
}

export function topicOf({ replay, at, chapter, scene }: ReplayState): Topic | null {
  const late = replay.writes.findLast((write) => write.at <= at && (write.lostUpdate || !write.taken));
  if (late !== undefined) return { kind: late.taken ? "lost-write" : "refused-write" };
  if (replay.broken !== undefined && replay.broken.at <= at) return { kind: "violation" };
  const since = chapter.scenes[scene]?.from ?? at;
  if (replay.refusals.some((refusal) => since <= refusal.at && refusal.at <= at)) return { kind: "refused-vote" };
  const leaders = serversAt(replay, at).filter(({ role, liveness }) => role === "leader" && liveness === "running");
  const [leader] = leaders.sort((a, b) => b.term - a.term);
  const holdsElections = replay.servers.some(({ timer }) => timer.some(([, span]) => span !== null));
  if (holdsElections && leader === undefined) return { kind: "no-leader" };
  const holder = programsAt(replay, at).find(({ believes, place }) => believes && place === 0);
  if (holder !== undefined && hasFile(replay)) return { kind: "holder", process: holder.id };
  const hasExpired =
    hasFile(replay) &&
    replay.queueChanges.some(
      (entry) => entry.at <= at && entry.what === "expires" && entry.who === replay.queueChanges[0]?.who,
    );
  if (hasExpired || replay.store?.leases.some((lease) => lease.at <= at && lease.state === "expired"))
    return { kind: "expiry" };
  if (replay.programs.length > 0 || leader === undefined) return null;
  return isOverwritten(replay, at) ? { kind: "lost-write" } : { kind: "leader", process: leader.id };
}

const overwrittenAt = new WeakMap<Replay, Micros>();

/** Whether a write in some log has been replaced by an entry of another term. This is asked on every frame. */
function isOverwritten(replay: Replay, at: Micros): boolean {
  const first = overwrittenAt.get(replay) ?? Math.min(...replay.servers.map(firstOverwrite));
  overwrittenAt.set(replay, first);
  return first <= at;
}

function firstOverwrite({ log }: Replay["servers"][number]): Micros {
  const change = log.find(([, tail], i) => {
    const { first = 1, cells = [] } = log[i - 1]?.[1] ?? {};
    return cells.some(({ kind, term }, n) => kind === "write" && (cellAt(tail, first + n)?.term ?? term) !== term);
  });
  return change?.[0] ?? Number.POSITIVE_INFINITY;
}
