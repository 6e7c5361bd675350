import { isSo, part, type ProgramReplay, valueAt, playbackTimeAt } from "../../../../engine/replay.ts";
import "../../../shared/ui/css.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import css from "./programs.module.css";

/** In seconds of watching: what passes faster would flicker; the mark of a lost one stays. */
const SEEN_MIN = 0.15;
const LOST_STAYS = 5;

/** A program's way to the servers, and what is on it. */
export function Wire({ program: { id, samples, wire } }: { readonly program: ProgramReplay }) {
  const words = useWords();
  const { replay, at, timeScale, playbackTime } = useReplayFrame();
  // Calls are named where the story is about the program's lines.
  const named = useReplayPlayback().story.script.staging?.lines !== undefined;
  const isCut = isSo({ is: "unreachable", who: id }, replay, at);
  const isLost = wire.some(
    (one) => one.lost && one.at <= at && playbackTime - playbackTimeAt(timeScale, one.at) < LOST_STAYS,
  );
  const signal = wire.find((one) => one.at <= at && at < one.at + one.takes);
  const isSeen =
    signal && playbackTimeAt(timeScale, signal.at + signal.takes) - playbackTimeAt(timeScale, signal.at) >= SEEN_MIN;
  const gone = signal ? part(at - signal.at, signal.takes) : 0;
  return (
    <div
      className={css["toLock"]}
      data-holds={valueAt(samples, at).place === 0 && !isCut ? "" : undefined}
      data-broken={isCut || isLost ? "" : undefined}
    >
      {isCut || isLost ? (
        <b className={css["break"]}>✕ {isCut ? words.split : words.lost}</b>
      ) : isSeen === true ? (
        <span className={css["signal"]} style={{ "--way": signal?.asks === null ? 1 - gone : gone }} aria-hidden>
          {named ? signal?.asks : null}
        </span>
      ) : null}
    </div>
  );
}
