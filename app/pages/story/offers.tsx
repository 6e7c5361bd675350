import { COURSE } from "virtual:course";
import { isOver } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "../../views/story/page.module.css";
import { useStoryStrings } from "../../views/story/strings.ts";

/** Buttons for the next chapters, or else the next story. The first is highlighted when this chapter ends. */
export function Offers() {
  const strings = useStoryStrings();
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
      {/* Keyed by position, so that the focus stays on the first button. */}
      {later.map(({ label, term, index }, place) => (
        <button key={place} type="button" className={css["offer"]} onClick={() => void player.open(index)}>
          {strings.of(label)} <small>{strings.of(term)}</small>
        </button>
      ))}
      {later.length > 0 ? null : (
        <a className={css["offer"]} href={siteUrl(next === undefined ? "stories/" : `?story=${next.id}`)}>
          {next === undefined ? strings.stories : strings.of(next.title)}{" "}
          {next === undefined ? null : <small>{strings.nextStory}</small>}
        </a>
      )}
      {first === 0 ? null : (
        <button type="button" className={css["offer"]} onClick={() => void player.open(0)}>
          {strings.fromStart}
        </button>
      )}
      <button
        type="button"
        className={css["step"]}
        aria-label={strings.nextScene}
        onClick={() => void player.show(player.state.scene + 1)}
      >
        ›
      </button>
    </div>
  );
}
