import { isSo, part, type ProgramReplay, valueAt, playbackTimeAt } from "../../../../engine/replay.ts";
import "../../../shared/ui/css.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../strings.ts";
import css from "./programs.module.css";

/** In playback seconds: faster messages would flicker, and a lost message's marker stays this long. */
const SEEN_MIN = 0.15;
const LOST_STAYS = 5;

/** A client's connection to the servers, with the message that is on it. */
export function Wire({ program: { id, samples, wire } }: { readonly program: ProgramReplay }) {
  const strings = useStoryStrings();
  const { replay, at, timeScale, playbackTime } = useReplayFrame();
  // Requests are labelled if the story shows the program's own lines.
  const named = useReplayPlayback().story.script.staging?.lines !== undefined;
  const isCut = isSo({ is: "unreachable", who: id }, replay, at);
  const isLost = wire.some(
    (one) => one.lost && one.at <= at && playbackTime - playbackTimeAt(timeScale, one.at) < LOST_STAYS,
  );
  const signal = wire.find((one) => one.at <= at && at < one.at + one.takes);
  const isVisible =
    signal && playbackTimeAt(timeScale, signal.at + signal.takes) - playbackTimeAt(timeScale, signal.at) >= SEEN_MIN;
  const gone = signal ? part(at - signal.at, signal.takes) : 0;
  return (
    <div
      className={css["toLock"]}
      data-holds={valueAt(samples, at).place === 0 && !isCut ? "" : undefined}
      data-broken={isCut || isLost ? "" : undefined}
    >
      {isCut || isLost ? (
        <b className={css["break"]}>✕ {isCut ? strings.split : strings.lost}</b>
      ) : isVisible === true ? (
        <span className={css["signal"]} style={{ "--way": signal?.asks === null ? 1 - gone : gone }} aria-hidden>
          {named ? signal?.asks : null}
        </span>
      ) : null}
    </div>
  );
}
