import { lengthOf, type TimeScale } from "../../../../engine/api/replay.ts";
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
  const question = useReplayState(() => player.openQuestion());
  const firstHidden = scenes.findIndex(({ index }) => index === question);
  const titles = scenes.map(({ title }, i) => (firstHidden >= 0 && i >= firstHidden ? "?" : strings.of(title)));
  return (
    <div className={css["marks"]}>
      {scenes.map(({ index, edge }, i) => (
        <div
          key={i}
          style={{ width: `${(100 * lengthOf(scale.filter(({ scene }) => scene === i))) / lengthOf(scale)}%` }}
        >
          <button
            type="button"
            tabIndex={-1}
            title={titles[i]}
            aria-label={index === null ? titles[i] : strings.scene(index + 1, titles[i] ?? "")}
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
