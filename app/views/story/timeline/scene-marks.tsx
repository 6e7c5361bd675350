import { lengthOf, type TimeScale } from "../../../../engine/replay.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { SceneNumber } from "../../stage/timeline/scene-number.tsx";
import { useStoryStrings } from "../../stage/words/strings.ts";
import css from "./scene-marks.module.css";

interface Props {
  readonly scale: TimeScale;
  /** The start of each scene, to show beside its number. */
  readonly times?: readonly string[];
}

/** The scenes' numbers above a timeline. Keyboard users have Back, Next and the list of scenes instead. */
export function SceneMarks({ scale, times }: Props) {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const now = useReplayState(({ scene }) => scene);
  return (
    <div className={css["marks"]}>
      {scenes.map(({ index, edge, title }, i) => (
        <div
          key={i}
          style={{ width: `${(100 * lengthOf(scale.filter(({ scene }) => scene === i))) / lengthOf(scale)}%` }}
        >
          <button
            type="button"
            tabIndex={-1}
            title={strings.of(title)}
            aria-label={index === null ? strings.of(title) : strings.scene(index + 1, strings.of(title))}
            onClick={() => void player.show(i)}
          >
            <SceneNumber n={index === null ? null : index + 1} edge={edge} present={i === now} />
          </button>
          <small>{times?.[i]}</small>
        </div>
      ))}
    </div>
  );
}
