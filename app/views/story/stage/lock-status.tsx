/** The state that the clients compete for: the lock and the file that it protects. */
import type { LabGoal } from "../../../../engine/index.ts";
import { rowAt, valueAt } from "../../../../engine/api/replay.ts";
import { useReplayFrame, useReplayState } from "../../../playback/replay/use.ts";
import { SharedFile as File } from "../../stage/lock/shared-file.tsx";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { holderNames } from "./card-text.ts";
import { stringsFor } from "../../stage/words/prizes.ts";
import { fileAt } from "./file-state.ts";
import fileCss from "./programs.module.css";
import css from "./stage.module.css";
import { useHighlight } from "./use-highlight.ts";
import { useLabels } from "./use-labels.ts";

const SIGNS = {
  lead: "M3 24V2h15l-4 5.5 4 5.5H3",
  listing: "M0 5h3m3 0h14M0 12h3m3 0h14M0 19h3m3 0h14",
  version: "M8 3 5 21M15 3l-3 18M2 8.5h17M1 15.5h17",
};

/** Shows the lock (or other goal) with its actual holder. */
export function LockStatusBadge() {
  const replay = useReplayState((state) => state.replay);
  const strings = stringsFor(useStoryStrings(), replay);
  const holders = useReplayState(({ at }) => holderNames(strings, replay, at));
  const row = useReplayState(({ at }) => rowAt(replay, at));
  const highlighted = useHighlight();
  const goal = replay.account.subject as LabGoal;
  if (goal === "counter") return null;
  const expected = row?.expected;
  const shackle = holders === "" ? "M4.5 10V7a5.5 5.5 0 0 1 10.5-2" : "M4.5 10V7a5.5 5.5 0 0 1 11 0v3";
  return (
    <p
      className={css["lock"]}
      data-goal={goal}
      data-wrong={expected === undefined ? undefined : ""}
      data-highlighted={highlighted("lock")}
    >
      <svg viewBox="0 0 20 24" aria-hidden>
        {goal === "lock" ? <rect y="10" width="20" height="14" rx="3" /> : null}
        <path d={goal === "lock" ? shackle : SIGNS[goal]} />
      </svg>
      <span>
        {strings.theLock} <b>{row?.value ?? (holders === "" ? strings.lockFree : strings.lockOf(holders))}</b>
        {row === null ? null : <small>{strings.lab.version(row.version)}</small>}
        {expected === undefined ? null : <em>{strings.shouldBe(String(expected))}</em>}
      </span>
    </p>
  );
}

/** The shared file that the lock protects. */
export function SharedFile() {
  const { replay, at } = useReplayFrame();
  const strings = stringsFor(useStoryStrings(), replay);
  const highlighted = useHighlight();
  const label = useLabels()["file"];
  const file = fileAt(replay, at);
  return (
    <File
      {...file}
      isFenced={valueAt(replay.fenced, at)}
      minToken={valueAt(replay.greatestToken, at)}
      highlighted={highlighted("file")}
      strings={label ? { ...strings, file: label } : strings}
      className={fileCss["file"]}
    />
  );
}
