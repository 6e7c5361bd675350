/** The chapter's scenes, with the current one highlighted. */
import { useEffect, useRef } from "react";
import { isSuggestedAction, type EvaluatedTurn } from "../../../engine/replay.ts";
import { isAsking, isOver } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import css from "../../views/story/page.module.css";
import { SceneNumber } from "../../views/stage/timeline/scene-number.tsx";
import { TurnControls } from "../../views/story/turn-controls.tsx";

export function SceneList() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const { first, scenes } = useReplayState(({ chapter }) => chapter);
  const now = useReplayState(({ scene }) => scene);
  const begun = useReplayState(({ posterAge }) => posterAge === null);
  const asks = useReplayState(isAsking);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // Only the list scrolls, so the page stays where the reader left it on a phone.
    const box = list.current;
    if (box === null) return undefined;
    // Scroll again when the content below takes some of the list's height.
    const observer = new ResizeObserver(() => {
      const item = box.children[now];
      if (item instanceof HTMLElement)
        box.scrollTo({ top: item.offsetTop + item.offsetHeight - box.clientHeight * 0.92 });
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [now]);
  const current = scenes[now];
  return (
    <>
      <ol ref={list} className={css["scenes"]} aria-label={strings.scenes}>
        {scenes.map((scene, i) => (
          <li key={`${scene.index} ${scene.from}`} aria-current={i === now ? "step" : undefined}>
            <button
              type="button"
              className={css["title"]}
              tabIndex={i === now ? 0 : -1}
              onClick={() => void player.show(i)}
            >
              <SceneNumber n={first + i + 1} present={i === now} />
              <span>
                {strings.of(scene.title)} {scene.turn?.doneBy === null ? <mark>{strings.yourTurn}</mark> : null}
              </span>
            </button>
            {i === now || (i < now && begun) ? <p>{strings.of(scene.text)}</p> : null}
            {i === now && asks && scene.turn !== undefined ? <Help turn={scene.turn} /> : null}
            {i < now && scene.turn !== undefined ? <Done turn={scene.turn} /> : null}
          </li>
        ))}
      </ol>
      <p className="sr-only" aria-live="polite" aria-atomic>
        {begun && current !== undefined
          ? `${strings.scene(first + now + 1, strings.of(current.title))} ${strings.of(current.text)}`
          : ""}
      </p>
    </>
  );
}

interface TurnProps {
  readonly turn: EvaluatedTurn;
}

/** A turn is done once the playhead has reached its outcome. */
function Done({ turn }: TurnProps) {
  const strings = useStoryStrings();
  const { doneAt, doneBy } = turn;
  const isReached = useReplayState(({ at }) => doneAt !== null && at >= doneAt);
  const action = useReplayState(
    ({ replay }) => replay.asides?.ofActions[replay.userActions.findIndex((one) => one === doneBy)]?.[0],
  );
  if (!isReached || doneBy === null) return null;
  return (
    <p className={css["done"]}>
      ✓{" "}
      {isSuggestedAction(turn, doneBy.command)
        ? strings.done
        : `${strings.ownWay} ${action ? strings.of(action.title) : ""}`}
    </p>
  );
}

/** The hint appears on request, or when playback reaches the end without an answer. */
function Help({ turn }: TurnProps) {
  const strings = useStoryStrings();
  const isDue = useReplayState((state) => state.isHinted || isOver(state));
  return (
    <p className={css["help"]}>
      <TurnControls className={css["button"]} />
      <span aria-live="polite">{isDue ? strings.of(turn.hint) : null}</span>
    </p>
  );
}
