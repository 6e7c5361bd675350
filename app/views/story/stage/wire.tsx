import { isSo, part, type ProgramFilm, valueAt, watchedAt } from "../../../../engine/replay.ts";
import "../../../shared/ui/css.ts";
import { useMoment, useNarrator } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import css from "./programs.module.css";

/** In seconds of watching: what passes faster would flicker; the mark of a lost one stays. */
const SEEN_MIN = 0.15;
const LOST_STAYS = 5;

/** A program's way to the servers, and what is on it. */
export function Wire({ program: { id, shots, wire } }: { readonly program: ProgramFilm }) {
  const words = useWords();
  const { film, at, ruler, watched } = useMoment();
  // Calls are named where the story is about the program's lines.
  const named = useNarrator().story.script.staging?.lines !== undefined;
  const isCut = isSo({ is: "unreachable", who: id }, film, at);
  const isLost = wire.some((one) => one.lost && one.at <= at && watched - watchedAt(ruler, one.at) < LOST_STAYS);
  const signal = wire.find((one) => one.at <= at && at < one.at + one.takes);
  const isSeen = signal && watchedAt(ruler, signal.at + signal.takes) - watchedAt(ruler, signal.at) >= SEEN_MIN;
  const gone = signal ? part(at - signal.at, signal.takes) : 0;
  return (
    <div
      className={css["toLock"]}
      data-holds={valueAt(shots, at).place === 0 && !isCut ? "" : undefined}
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
