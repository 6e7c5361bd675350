/** The question that the shown moment raises, and the way to the space-time diagram. */
import type { Question } from "../../../engine/explain.ts";
import { clientName, type Micros } from "../../../engine/index.ts";
import { type Replay, hasFile, serversAt, valueAt, playbackTimeAt } from "../../../engine/replay.ts";
import css from "../../views/why-button/why-button.module.css";
import type { Source } from "../../features/why/source.ts";
import { ASKING } from "../../views/why-button/messages.ts";
import type { ReplayPlayer, ReplayState } from "../../playback/replay/replay-player.ts";
import { callEngine } from "../../playback/engine/loader.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useWords } from "../../views/story/strings.ts";

export function WhyOffer() {
  const { lang } = useWords();
  const [player, words] = [useReplayPlayback(), ASKING[lang]];
  const label = useReplayState((state) => raisedBy(state, words)?.[0]);
  const open = (question?: Question): void => {
    player.pause();
    player.seek(player.state.playbackTime);
    import("../../features/why/open.tsx")
      .then(({ openDiagram }) => openDiagram(sourceOf(player), lang, question))
      .catch(() => player.store.setState({ failed: true }));
  };
  const button = { className: css["ask"], "aria-haspopup": "dialog" } as const;
  return (
    <div className={css["offer"]}>
      {label === undefined ? null : (
        <button type="button" {...button} onClick={() => open(raisedBy(player.state, words)?.[1])}>
          {label}
        </button>
      )}
      <button type="button" {...button} onClick={() => open()}>
        {words.diagram}
      </button>
    </div>
  );
}

function raisedBy(
  { replay, at, chapter, scene }: ReplayState,
  words: typeof ASKING.en,
): readonly [string, Question] | null {
  const late = replay.writes.findLast((write) => write.at <= at && (write.lostUpdate || !write.taken));
  if (late !== undefined) return [late.taken ? words.lostWrite : words.refusedWrite, { about: "lost-write" }];
  if (replay.broken !== undefined && replay.broken.at <= at) return [words.breach, { about: "breach" }];
  const since = chapter.scenes[scene]?.from ?? at;
  if (replay.refusals.some((refusal) => since <= refusal.at && refusal.at <= at))
    return [words.refusedVote, { about: "refused-vote" }];
  const leaders = serversAt(replay, at).filter(({ role, liveness }) => role === "leader" && liveness === "running");
  const [leader] = leaders.sort((a, b) => b.term - a.term);
  const elects = replay.servers.some(({ timer }) => timer.some(([, span]) => span !== null));
  if (elects && leader === undefined) return [words.noLeader, { about: "leader" }];
  const holder = replay.programs.find(
    ({ samples }) => valueAt(samples, at).believes && valueAt(samples, at).place === 0,
  );
  if (holder !== undefined && hasFile(replay)) return [words.holds(clientName(holder.id)), { about: "holder" }];
  const hasExpired =
    hasFile(replay) &&
    replay.line.some((entry) => entry.at <= at && entry.what === "expires" && entry.who === replay.line[0]?.who);
  if (hasExpired || replay.store?.leases.some((lease) => lease.at <= at && lease.state === "expired"))
    return [words.expired, { about: "expiry" }];
  if (replay.programs.length > 0 || leader === undefined) return null;
  return isOverwritten(replay, at)
    ? [words.lostWrite, { about: "lost-write" }]
    : [words.leads(leader.id), { about: "leader" }];
}

/** Whether a write that stood in a log has given way to an entry of another term. */
function isOverwritten({ servers }: Replay, at: Micros): boolean {
  return servers.some(({ log }) =>
    log.some(
      ([from, cells], i) =>
        from <= at &&
        log[i - 1]?.[1].some(({ kind, term }, place) => kind === "write" && (cells[place]?.term || term) !== term),
    ),
  );
}

function sourceOf(player: ReplayPlayer): Source {
  const { plot, store, state } = player;
  const origin = plot.startsAt;
  return {
    origin,
    record: () => callEngine((engine) => engine.momentOf(plot, state.replay.own, 0)),
    moment: () => ({
      at: origin + Math.round(player.state.at),
      head: origin + state.replay.endsAt,
      playing: player.state.playing,
    }),
    subscribe: store.subscribe,
    seek: (at) => player.seek(playbackTimeAt(player.state.timeScale, at - origin)),
    toggle: () => player.toggle(),
  };
}
