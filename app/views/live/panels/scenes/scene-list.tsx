import type { KeyboardEvent, ReactNode } from "react";
import type { RunScene } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePauseAt, useRunState } from "../../../../playback/live/use.ts";
import { originOf } from "../../../../playback/store/selectors.ts";
import css from "./scenes.module.css";
import { useSceneText } from "./use-scenes.ts";

interface Props {
  readonly label: string;
  readonly scenes: readonly RunScene[];
  /** The number of the expanded scene. */
  readonly current: number | undefined;
  /** Shown under the expanded scene's text. */
  readonly children?: ReactNode;
}

/** A list of scenes, each of which seeks to its time. It is one tab stop, and the arrow keys move within it. */
export function SceneList({ label, scenes, current, children }: Props) {
  const { seconds } = useLanguage();
  const pauseAt = usePauseAt();
  const origin = useRunState(originOf);
  const describeScene = useSceneText();
  return (
    <ol className={css["scenes"]} aria-label={label}>
      {scenes.map((scene) => {
        const { n, at } = scene;
        const { title, body } = describeScene(scene);
        return (
          <li key={n} data-ahead={n > (current ?? 0) ? "" : undefined}>
            <button
              type="button"
              aria-current={n === current ? "step" : undefined}
              tabIndex={n === (current ?? scenes[0]?.n) ? 0 : -1}
              onClick={() => pauseAt(at)}
              onKeyDown={focusNeighbour}
            >
              <span className={css["number"]}>{n}</span> <span>{title}</span> <time>{seconds(at - origin)}</time>
            </button>
            {n === current && body !== "" ? <p>{body}</p> : null}
            {n === current ? children : null}
          </li>
        );
      })}
    </ol>
  );
}

function focusNeighbour(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
  event.preventDefault();
  const item = event.currentTarget.parentElement;
  (event.key === "ArrowUp" ? item?.previousElementSibling : item?.nextElementSibling)?.querySelector("button")?.focus();
}
