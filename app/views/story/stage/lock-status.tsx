/** What the programs are after, and whose it is by the servers. */
import { clientName } from "../../../../engine/index.ts";
import { CARDS_MAX, programsAt, rowAt } from "../../../../engine/replay.ts";
import { useReplayFrame, useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { holderNames, wordsFor } from "./card-words.ts";
import css from "./stage.module.css";

const SIGNS = {
  lead: "M3 24V2h15l-4 5.5 4 5.5H3",
  listing: "M0 5h3m3 0h14M0 12h3m3 0h14M0 19h3m3 0h14",
  version: "M8 3 5 21M15 3l-3 18M2 8.5h17M1 15.5h17",
};

export function Prize() {
  const replay = useReplayState((state) => state.replay);
  const words = wordsFor(useWords(), replay);
  const holders = useReplayState(({ at }) => holderNames(words, replay, at));
  const row = useReplayState(({ at }) => rowAt(replay, at));
  const prize = replay.lab?.prize ?? "lock";
  const shackle = holders === "" ? "M4.5 10V7a5.5 5.5 0 0 1 10.5-2" : "M4.5 10V7a5.5 5.5 0 0 1 11 0v3";
  return (
    <p className={css["lock"]} data-prize={prize}>
      <svg viewBox="0 0 20 24" aria-hidden>
        {prize === "lock" ? <rect y="10" width="20" height="14" rx="3" /> : null}
        <path d={prize === "lock" ? shackle : SIGNS[prize]} />
      </svg>
      <span>
        {words.theLock} <b>{row?.value ?? (holders === "" ? words.lockFree : words.lockOf(holders))}</b>
        {row === null ? null : <small>{words.lab.version(row.version)}</small>}
      </span>
    </p>
  );
}

/** The head of the line, with the numbers that order it, where the story has a word for those. */
export function Queue() {
  const words = useWords();
  const { replay, at } = useReplayFrame();
  const called = useReplayPlayback().story.script.staging?.order;
  if (called === undefined) return null;
  const queue = programsAt(replay, at)
    .flatMap(({ id, order }) => (order === undefined ? [] : { id, order }))
    .sort((a, b) => a.order - b.order);
  return (
    <ol className={css["queue"]} aria-label={words.lab.line}>
      {queue.slice(0, CARDS_MAX).map(({ id, order }) => (
        <li key={id}>
          <b>{clientName(id)}</b> {words.of(called)} {order}
        </li>
      ))}
      {queue.length > CARDS_MAX ? <li data-more="">+{queue.length - CARDS_MAX}</li> : null}
    </ol>
  );
}
