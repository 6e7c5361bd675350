/** The scenes of the chapter, with the present one bright. */
import { useEffect, useRef } from "react";
import { describeAction, isAsMeant, type JudgedTurn } from "../../../engine/replay.ts";
import { isAsking, isOver } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { Disc } from "../../views/story/disc.tsx";
import css from "../../views/story/page.module.css";
import { useWords } from "../../views/story/strings.ts";
import { TurnControls } from "../../views/story/turn-controls.tsx";

export function Prose() {
  const words = useWords();
  const player = useReplayPlayback();
  const { first, scenes } = useReplayState(({ chapter }) => chapter);
  const now = useReplayState(({ scene }) => scene);
  const begun = useReplayState(({ opening }) => opening === null);
  const asks = useReplayState(isAsking);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // Only the list moves: on a phone the page stays where the reader has put it.
    const box = list.current;
    if (box === null) return undefined;
    // Also when what stands below takes some of its room.
    const observer = new ResizeObserver(() => {
      const item = box.children[now];
      if (item instanceof HTMLElement)
        box.scrollTo({ top: item.offsetTop + item.offsetHeight - box.clientHeight * 0.92 });
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [now]);
  const told = scenes[now];
  return (
    <>
      <ol ref={list} className={css["scenes"]} aria-label={words.scenes}>
        {scenes.map((scene, i) => (
          <li key={`${scene.index} ${scene.from}`} aria-current={i === now ? "step" : undefined}>
            <button
              type="button"
              className={css["title"]}
              tabIndex={i === now ? 0 : -1}
              onClick={() => void player.show(i)}
            >
              <Disc n={first + i + 1} present={i === now} />
              <span>
                {words.of(scene.title)} {scene.turn?.doneBy === null ? <mark>{words.yourTurn}</mark> : null}
              </span>
            </button>
            {i === now || (i < now && begun) ? <p>{words.of(scene.words)}</p> : null}
            {i === now && asks && scene.turn !== undefined ? <Help turn={scene.turn} /> : null}
            {i < now && scene.turn !== undefined ? <Done turn={scene.turn} /> : null}
          </li>
        ))}
      </ol>
      <p className="heard" aria-live="polite" aria-atomic>
        {begun && told !== undefined
          ? `${words.scene(first + now + 1, words.of(told.title))} ${words.of(told.words)}`
          : ""}
      </p>
    </>
  );
}

interface TurnProps {
  readonly turn: JudgedTurn;
}

/** A turn is done once the playhead has reached its outcome. */
function Done({ turn }: TurnProps) {
  const words = useWords();
  const { doneAt, doneBy } = turn;
  const isReached = useReplayState(({ at }) => doneAt !== null && at >= doneAt);
  if (!isReached || doneBy === null) return null;
  return (
    <p className={css["done"]}>
      ✓ {isAsMeant(turn, doneBy.command) ? words.done : `${words.ownWay} ${words.of(describeAction(doneBy))}`}
    </p>
  );
}

/** The hint comes when it is asked for, or when the run has waited to its end. */
function Help({ turn }: TurnProps) {
  const words = useWords();
  const isDue = useReplayState((state) => state.isHinted || isOver(state));
  return (
    <p className={css["help"]}>
      <TurnControls className={css["button"]} />
      <span aria-live="polite">{isDue ? words.of(turn.hint) : null}</span>
    </p>
  );
}
