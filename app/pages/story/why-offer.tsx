/** The question that the shown moment raises, and the way to the space-time diagram. */
import type { Question } from "../../../engine/explain.ts";
import { clientName, type Micros } from "../../../engine/index.ts";
import { type Film, hasFile, serversAt, valueAt, watchedAt } from "../../../engine/replay.ts";
import css from "../../features/why/ask.module.css";
import type { Source } from "../../features/why/source.ts";
import { ASKING } from "../../features/why/words/asking.ts";
import type { Narrator, Telling } from "../../playback/replay/replay-player.ts";
import { askStudio } from "../../playback/engine/shared.ts";
import { useNarrator, useTelling } from "../../playback/replay/use.ts";
import { useWords } from "../../views/story/strings.ts";

export function WhyOffer() {
  const { lang } = useWords();
  const [narrator, words] = [useNarrator(), ASKING[lang]];
  const label = useTelling((telling) => raisedBy(telling, words)?.[0]);
  const open = (question?: Question): void => {
    narrator.pause();
    narrator.seek(narrator.state.watched);
    import("../../features/why/open.tsx")
      .then(({ openDiagram }) => openDiagram(sourceOf(narrator), lang, question))
      .catch(() => narrator.store.setState({ failed: true }));
  };
  const button = { className: css["ask"], "aria-haspopup": "dialog" } as const;
  return (
    <div className={css["offer"]}>
      {label === undefined ? null : (
        <button type="button" {...button} onClick={() => open(raisedBy(narrator.state, words)?.[1])}>
          {label}
        </button>
      )}
      <button type="button" {...button} onClick={() => open()}>
        {words.diagram}
      </button>
    </div>
  );
}

function raisedBy({ film, at, chapter, scene }: Telling, words: typeof ASKING.en): readonly [string, Question] | null {
  const late = film.writes.findLast((write) => write.at <= at && (write.lostUpdate || !write.taken));
  if (late !== undefined) return [late.taken ? words.lostWrite : words.refusedWrite, { about: "lost-write" }];
  if (film.broken !== undefined && film.broken.at <= at) return [words.breach, { about: "breach" }];
  const since = chapter.scenes[scene]?.from ?? at;
  if (film.refusals.some((refusal) => since <= refusal.at && refusal.at <= at))
    return [words.refusedVote, { about: "refused-vote" }];
  const leaders = serversAt(film, at).filter(({ role, liveness }) => role === "leader" && liveness === "running");
  const [leader] = leaders.sort((a, b) => b.term - a.term);
  const elects = film.servers.some(({ timer }) => timer.some(([, span]) => span !== null));
  if (elects && leader === undefined) return [words.noLeader, { about: "leader" }];
  const holder = film.programs.find(({ shots }) => valueAt(shots, at).believes && valueAt(shots, at).place === 0);
  if (holder !== undefined && hasFile(film)) return [words.holds(clientName(holder.id)), { about: "holder" }];
  const hasExpired =
    hasFile(film) &&
    film.line.some((entry) => entry.at <= at && entry.what === "expires" && entry.who === film.line[0]?.who);
  if (hasExpired || film.store?.leases.some((lease) => lease.at <= at && lease.state === "expired"))
    return [words.expired, { about: "expiry" }];
  if (film.programs.length > 0 || leader === undefined) return null;
  return isOverwritten(film, at)
    ? [words.lostWrite, { about: "lost-write" }]
    : [words.leads(leader.id), { about: "leader" }];
}

/** Whether a write that stood in a log has given way to an entry of another term. */
function isOverwritten({ servers }: Film, at: Micros): boolean {
  return servers.some(({ log }) =>
    log.some(
      ([from, cells], i) =>
        from <= at &&
        log[i - 1]?.[1].some(({ kind, term }, place) => kind === "write" && (cells[place]?.term || term) !== term),
    ),
  );
}

function sourceOf(narrator: Narrator): Source {
  const { plot, store, state } = narrator;
  const origin = plot.startsAt;
  return {
    origin,
    record: () => askStudio((studio) => studio.momentOf(plot, state.film.own, 0)),
    moment: () => ({
      at: origin + Math.round(narrator.state.at),
      head: origin + state.film.endsAt,
      playing: narrator.state.playing,
    }),
    subscribe: store.subscribe,
    seek: (at) => narrator.seek(watchedAt(narrator.state.ruler, at - origin)),
    toggle: () => narrator.toggle(),
  };
}
