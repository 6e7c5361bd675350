/** All scenes of a story, chapter by chapter. Those that the reader has passed in this chapter also have their text. */
import type { Edge, Localized } from "../../../engine/api/replay.ts";
import { oneLine } from "../../i18n/messages.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { SceneNumber } from "../../views/stage/timeline/scene-number.tsx";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import { PREDICTION_MESSAGES } from "../../views/story/prediction-messages.ts";
import css from "./drawer.module.css";
import { LESSON_MESSAGES } from "./messages.ts";

interface Row {
  readonly index: number | null;
  readonly edge?: Edge;
  readonly title: Localized;
  readonly text: Localized;
  /** Only a user's own story has it, and there braces are plain text. */
  readonly moment?: unknown;
  /** Its place in the chapter on screen. A scene of another run has none. */
  readonly place?: number;
}

/** Only the list scrolls, so the page stays where the reader left it on a phone. */
function centre(item: HTMLElement | null): void {
  const list = item?.parentElement;
  if (item && list) list.scrollTo({ top: item.offsetTop + (item.offsetHeight - list.clientHeight) / 2 });
}

export function SceneList() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const { script } = player.story;
  const { first, scenes, heading } = useReplayState(({ chapter }) => chapter);
  const now = useReplayState(({ scene }) => scene);
  const question = useReplayState(() => player.openQuestion());
  const scripted = script.scenes.map((scene, index): Row => ({ ...scene, index }));
  const shown = scenes.map((scene, place): Row => ({ ...scene, place }));
  const after = first + shown.filter(({ index }) => index !== null).length;
  const rows = [...scripted.slice(0, first), ...shown, ...scripted.slice(after)];
  const firstHidden = rows.findIndex(({ index }) => index === question);
  const headingOf = ({ index, place }: Row): Localized | undefined => {
    if (place !== undefined || index === first) return place === 0 ? heading : undefined;
    return index === 0 ? script.title : script.scenes[index ?? 0]?.chapter?.heading;
  };
  return (
    <ol className={css["scenes"]} aria-label={strings.scenes}>
      {rows.map((row, i) => {
        const { index, edge, title, text, place } = row;
        const isHidden = firstHidden >= 0 && i >= firstHidden;
        const above = isHidden ? undefined : headingOf(row);
        const told = edge ? strings.edges[edge] : strings.of(title);
        const label = isHidden ? PREDICTION_MESSAGES[strings.lang].hiddenTitle : told;
        const isCurrent = place === now;
        return (
          <li
            key={index ?? `+${i}`}
            ref={isCurrent ? centre : null}
            data-elsewhere={place === undefined ? "" : undefined}
          >
            {above && <h3>{oneLine(strings.of(above))}</h3>}
            <button
              type="button"
              aria-current={isCurrent}
              onClick={() => void (place === undefined ? player.reach(index ?? 0) : player.show(place))}
            >
              <SceneNumber n={index === null ? null : index + 1} edge={edge} present={isCurrent} />{" "}
              {/* Who leads in another run is not known until that run is simulated. */}
              {place === undefined && !row.moment
                ? label.replace("{leader}", LESSON_MESSAGES[strings.lang].leader)
                : label}
            </button>
            {place !== undefined && place < now && <p>{strings.of(text)}</p>}
          </li>
        );
      })}
    </ol>
  );
}
