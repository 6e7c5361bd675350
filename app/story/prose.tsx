/** The scenes of the chapter, with the present one bright. */
import { useEffect, useRef, useState } from "react";
import { deedWords, isAsMeant, type Shown, solutionOf } from "../../engine/telling.ts";
import { Disc } from "./disc.tsx";
import { isOver } from "./narrator.ts";
import css from "./page.module.css";
import { useNarrator, useTelling } from "./use.ts";
import { useWords, type Words } from "./words.ts";

export function Prose() {
  const words = useWords();
  const narrator = useNarrator();
  const { first, scenes } = useTelling(({ chapter }) => chapter);
  const now = useTelling(({ scene }) => scene);
  const begun = useTelling(({ opening }) => opening === null);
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
              onClick={() => void narrator.show(i)}
            >
              <Disc n={first + i + 1} present={i === now} />
              <span>
                {words.of(scene.title)} {scene.turn?.doneBy === null ? <mark>{words.yourTurn}</mark> : null}
              </span>
            </button>
            {i === now || (i < now && begun) ? <p>{words.of(scene.words)}</p> : null}
            {i === now && scene.turn?.doneBy === null ? <Help turn={scene.turn} /> : null}
            {i < now && scene.turn !== undefined ? <p className={css["done"]}>{doneWords(words, scene.turn)}</p> : null}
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

type Turn = NonNullable<Shown["turn"]>;

function doneWords(words: Words, turn: Turn): string {
  const { doneBy } = turn;
  if (doneBy === null) return "";
  return isAsMeant(turn, doneBy.command) ? `✓ ${words.done}` : `✓ ${words.ownWay} ${words.of(deedWords(doneBy))}`;
}

/** The hint comes when it is asked for, or when the run has waited to its end. */
function Help({ turn }: { readonly turn: Turn }) {
  const words = useWords();
  const narrator = useNarrator();
  const [asked, setAsked] = useState(false);
  const waited = useTelling(isOver);
  const canShow = useTelling(({ film, at }) => solutionOf(turn, film, at) !== null);
  const show = (): void => {
    const command = solutionOf(turn, narrator.state.film, narrator.state.at);
    if (command !== null) void narrator.act(command);
  };
  return (
    <p className={css["help"]}>
      <button type="button" className={css["button"]} onClick={() => setAsked(true)}>
        {words.hint}
      </button>
      {!canShow ? null : (
        <button type="button" className={css["button"]} onClick={show}>
          {words.showMe}
        </button>
      )}
      <span aria-live="polite">{asked || waited ? words.of(turn.hint) : null}</span>
    </p>
  );
}
