import { callsAt, isStale } from "../../../../../engine/replay.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import { useWords } from "../../strings.ts";
import { answerOf } from "./call-words.ts";
import css from "./kept.module.css";

const CALLS_SHOWN = 2;

/** What clients asked last, and what they were told. */
export function Calls() {
  const { cluster: words } = useWords();
  const { replay, at } = useReplayFrame();
  return (
    <ul className={css["calls"]} aria-label={words.client}>
      {callsAt(replay, at)
        .slice(-CALLS_SHOWN)
        .map((call) => (
          <li key={call.from} data-outcome={isStale(call, replay) ? "stale" : call.outcome}>
            <small>
              {words.client}
              {call.member === null ? "" : ` → ${call.member}`}
            </small>
            <span>{call.does === "write" ? words.write(call.value ?? "") : words.read}</span>
            <b>{answerOf(call, replay, words)}</b>
          </li>
        ))}
    </ul>
  );
}
