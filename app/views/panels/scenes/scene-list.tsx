import type { KeyboardEvent, ReactNode } from "react";
import type { RunScene } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/origin.ts";
import { useWorld } from "../../../playback/store/use.ts";
import css from "./scenes.module.css";
import { useTell } from "./use-scenes.ts";

interface Props {
  readonly label: string;
  readonly scenes: readonly RunScene[];
  /** The number of the one that is told in full. */
  readonly present: number | undefined;
  /** Under its words. */
  readonly children?: ReactNode;
}

/** Each scene leads to its moment. All are one stop for the Tab key; up and down go from one to the next. */
export function SceneList({ label, scenes, present, children }: Props) {
  const { seconds } = useLanguage();
  const player = usePlayer();
  const origin = useWorld(originOf);
  const tell = useTell();
  const go = (at: number): void => {
    player.pause();
    void player.seek(at);
  };
  return (
    <ol className={css["scenes"]} aria-label={label}>
      {scenes.map((scene) => {
        const { n, at } = scene;
        const { title, words } = tell(scene);
        return (
          <li key={n} data-ahead={n > (present ?? 0) ? "" : undefined}>
            <button
              type="button"
              aria-current={n === present ? "step" : undefined}
              tabIndex={n === (present ?? scenes[0]?.n) ? 0 : -1}
              onClick={() => go(at)}
              onKeyDown={toNeighbour}
            >
              <span className={css["disc"]}>{n}</span> <span>{title}</span> <time>{seconds(at - origin)}</time>
            </button>
            {n === present && words !== "" ? <p>{words}</p> : null}
            {n === present ? children : null}
          </li>
        );
      })}
    </ol>
  );
}

function toNeighbour(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
  event.preventDefault();
  const item = event.currentTarget.parentElement;
  (event.key === "ArrowUp" ? item?.previousElementSibling : item?.nextElementSibling)?.querySelector("button")?.focus();
}
