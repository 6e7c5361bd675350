import { storeAt } from "../../../../../engine/replay.ts";
import { useReplayState } from "../../../../playback/replay/use.ts";
import { useStoryStrings } from "../../strings.ts";
import css from "./kept.module.css";

/**
 * etcdctl's console. It highlights the current scene's commands, or else the latest, and shows a cursor while waiting.
 */
export function Console() {
  const strings = useStoryStrings();
  const all = useReplayState(({ replay }) => replay.store?.lines) ?? [];
  const lines = all.slice(
    0,
    useReplayState(({ replay, at }) => storeAt(replay, "lines", at).length),
  );
  const begins = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.from ?? 0);
  const typed = lines.filter(({ stream }) => stream === "typed");
  const first = typed.find(({ at }) => at >= begins) ?? typed.at(-1);
  return (
    <div className={css["console"]} role="group" aria-label={strings.cluster.console}>
      {lines.map((line) => (
        <samp
          key={lines.indexOf(line)}
          data-stream={line.stream}
          data-past={line.at < (first?.at ?? 0) ? "" : undefined}
        >
          {line.stream === "typed" ? `$ ${line.text}` : line.text}
        </samp>
      ))}
      {lines.at(-1)?.stream.startsWith("std") === true ? null : <i />}
    </div>
  );
}
