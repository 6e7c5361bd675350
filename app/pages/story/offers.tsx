import { COURSE } from "virtual:course";
import { isOver } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "../../views/story/page.module.css";
import { useWords } from "../../views/story/strings.ts";

/** The ways on: the chapters that follow, or else the next story. The first is filled when this one is over. */
export function Offers() {
  const words = useWords();
  const player = useReplayPlayback();
  const { id, script } = player.story;
  const first = useReplayState(({ chapter }) => chapter.first);
  const due = useReplayState((state) => isOver(state) && !state.chapter.waits);
  const later = script.scenes.flatMap(({ offer }, index) =>
    offer !== undefined && index > first ? [{ ...offer, index }] : [],
  );
  const next = COURSE[COURSE.findIndex((story) => story.id === id) + 1];
  return (
    <div className={css["offers"]} data-due={due ? "" : undefined}>
      {/* Keyed by place, so that the focus stays on the way on. */}
      {later.map(({ label, term, index }, place) => (
        <button key={place} type="button" className={css["offer"]} onClick={() => void player.open(index)}>
          {words.of(label)} <small>{words.of(term)}</small>
        </button>
      ))}
      {later.length > 0 ? null : (
        <a className={css["offer"]} href={siteUrl(next === undefined ? "stories/" : `?story=${next.id}`)}>
          {next === undefined ? words.stories : words.of(next.title)}{" "}
          {next === undefined ? null : <small>{words.nextStory}</small>}
        </a>
      )}
      {first === 0 ? null : (
        <button type="button" className={css["offer"]} onClick={() => void player.open(0)}>
          {words.fromStart}
        </button>
      )}
      <button
        type="button"
        className={css["step"]}
        aria-label={words.nextScene}
        onClick={() => void player.show(player.state.scene + 1)}
      >
        ›
      </button>
    </div>
  );
}
