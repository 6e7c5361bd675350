import { clientName } from "../../../../engine/index.ts";
import { valueAt } from "../../../../engine/replay.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { fileAt } from "./file-state.ts";
import css from "./programs.module.css";

/** What the lock is there to protect. */
export function SharedFile() {
  const words = useWords();
  const fenced = useReplayState(({ replay, at }) => valueAt(replay.fenced, at));
  const last = useReplayState(({ replay, at }) => fileAt(replay, at).last);
  const lost = useReplayState(({ replay, at }) => fileAt(replay, at).lost);
  const token = last?.token ?? null;
  return (
    <div
      className={css["file"]}
      role="group"
      aria-label={words.file}
      data-harmed={lost === undefined ? undefined : ""}
      data-fenced={fenced ? "" : undefined}
    >
      <small>{words.file}</small>
      <b>{last === undefined ? words.empty : words.update(clientName(last.client))}</b>
      <span>
        {lost === undefined ? null : (
          <>
            <s>{words.update(clientName(lost.client))}</s> {words.lost}
          </>
        )}
        {fenced ? (token === null ? words.checksNumbers : words.takesFrom(token)) : null}
      </span>
    </div>
  );
}
