import { isDown, type Micros, SECOND, spansAt } from "../../../../engine/index.ts";
import { type Replay, servedBy, type ProgramReplay, valueAt } from "../../../../engine/api/replay.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { programSteps } from "../../stage/lock/program-steps.ts";
import { useStoryStrings, type StoryStrings } from "../../stage/words/strings.ts";
import { stringsFor } from "../../stage/words/prizes.ts";
import css from "./programs.module.css";
import { timerLinesAt } from "./record/client-notes.ts";
import { RECORD_MESSAGES } from "./record/messages.ts";

interface Line {
  readonly mark: "✓" | "→" | "·" | "✕" | "‖";
  readonly text: string;
}

const ROWS = 3;
const MARKS = { done: "✓", now: "→", "to-come": "·" } as const;

/** A client's program as a short checklist, which marks the current step and where the client was paused. */
export function ProgramLines({ program }: { readonly program: ProgramReplay }) {
  const { replay, at } = useReplayFrame();
  const strings = stringsFor(useStoryStrings(), replay);
  const own = useReplayPlayback().story.script.staging?.lines;
  const lines: Line[] =
    program.observedVariable !== null
      ? [{ mark: "→", text: strings.lab.looksOn }]
      : own === undefined
        ? defaultLines(strings, program, replay, at)
        : programSteps(own, program, at).map(({ state, text }) => ({ mark: MARKS[state], text: strings.of(text) }));
  const frozen = spansAt(replay.account, at, "paused").find(({ process }) => process === program.id);
  // The current microsecond counts, so that the last frame of a pause shows its whole length.
  const shown =
    frozen === undefined
      ? lines
      : withPauseLine(lines, strings.frozenHere(Math.floor((at + 1 - frozen.from) / SECOND)));
  const timers = timerLinesAt(useMessages(RECORD_MESSAGES), replay, program.id, at);
  return (
    <ol className={css["lines"]} data-own={own === undefined ? undefined : ""}>
      {withRoomFor(timers.length, shown).map(({ mark, text }) => (
        <li key={text} data-mark={mark} className={mark === "‖" ? css["frozen"] : undefined}>
          {text}
        </li>
      ))}
      {timers.map((text) => (
        <li key={text} className={css["timer"]}>
          {text}
        </li>
      ))}
    </ol>
  );
}

/** The first steps give way to the timer's lines. The line of a pause stays. */
function withRoomFor(timers: number, lines: readonly Line[]): readonly Line[] {
  const surplus = timers === 0 ? 0 : Math.max(0, lines.length + timers - ROWS);
  const dropped = lines.filter(({ mark }) => mark !== "‖").slice(0, surplus);
  return lines.filter((line) => !dropped.includes(line));
}

function withPauseLine(lines: readonly Line[], text: string): Line[] {
  const here = lines.findLastIndex(({ mark }) => mark === "✓" || mark === "✕") + 1;
  return lines
    .toSpliced(here, 0, { mark: "‖", text })
    .slice(0, here + 2)
    .slice(-ROWS);
}

function defaultLines(strings: StoryStrings, { id, samples }: ProgramReplay, replay: Replay, at: Micros): Line[] {
  const got = servedBy(replay, at).includes(id);
  const write = replay.account.writes.findLast((one) => one.client === id && one.at <= at);
  const here = isDown(valueAt(samples, at).liveness) ? "·" : "→";
  return [
    { mark: got ? "✓" : here, text: strings.getLock },
    { mark: write === undefined ? (got ? here : "·") : write.fate === "refused" ? "✕" : "✓", text: strings.writeFile },
  ];
}
