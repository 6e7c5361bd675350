import { callsAt, isStale } from "../../../../../engine/replay.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import { useStoryStrings } from "../../strings.ts";
import { answerOf } from "./call-words.ts";
import css from "./kept.module.css";

const CALLS_SHOWN = 2;

/** The latest client requests and their results. */
export function Calls() {
  const { cluster: strings } = useStoryStrings();
  const { replay, at } = useReplayFrame();
  return (
    <ul className={css["calls"]} aria-label={strings.client}>
      {callsAt(replay, at)
        .slice(-CALLS_SHOWN)
        .map((call) => (
          <li key={call.from} data-outcome={isStale(call, replay) ? "stale" : call.outcome}>
            <small>
              {strings.client}
              {call.member === null ? "" : ` → ${call.member}`}
            </small>
            <span>{call.does === "write" ? strings.write(call.value ?? "") : strings.read}</span>
            <b>{answerOf(call, replay, strings)}</b>
          </li>
        ))}
    </ul>
  );
}
