import { clientName } from "../../../../engine/index.ts";
import { valueAt } from "../../../../engine/replay.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../strings.ts";
import { fileAt } from "./file-state.ts";
import css from "./programs.module.css";

/** The shared file that the lock protects. */
export function SharedFile() {
  const strings = useStoryStrings();
  const fenced = useReplayState(({ replay, at }) => valueAt(replay.fenced, at));
  const last = useReplayState(({ replay, at }) => fileAt(replay, at).last);
  const lost = useReplayState(({ replay, at }) => fileAt(replay, at).lost);
  const token = last?.token ?? null;
  return (
    <div
      className={css["file"]}
      role="group"
      aria-label={strings.file}
      data-harmed={lost === undefined ? undefined : ""}
      data-fenced={fenced ? "" : undefined}
    >
      <small>{strings.file}</small>
      <b>{last === undefined ? strings.empty : strings.update(clientName(last.client))}</b>
      <span>
        {lost === undefined ? null : (
          <>
            <s>{strings.update(clientName(lost.client))}</s> {strings.lost}
          </>
        )}
        {fenced ? (token === null ? strings.checksNumbers : strings.takesFrom(token)) : null}
      </span>
    </div>
  );
}
