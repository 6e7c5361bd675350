/** A row under the sandbox's timeline that shows the other branches, each from the time at which it diverges. */
import { useMemo } from "react";
import { divergenceOf } from "../../../engine/index.ts";
import css from "../../features/branches/branches.module.css";
import { nameOf } from "../../features/branches/names.ts";
import { MESSAGES } from "../../features/branches/messages.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useRecording } from "../../playback/live/use-recording.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { originOf } from "../../playback/store/selectors.ts";
import type { TimelineRowProps } from "../../views/panels/timeline.tsx";

/** Only the latest branches are shown. The dialog lists them all. */
const SHOWN_MAX = 2;

export default function Strip({ x, left, width }: TimelineRowProps) {
  const strings = MESSAGES[useLanguage().lang];
  const player = usePlayer();
  const origin = useRunState(originOf);
  const run = useRecording();
  const lines = useMemo(
    () =>
      [...(run?.futures ?? []).entries()].slice(-SHOWN_MAX).flatMap(([i, branch]) =>
        run === null
          ? []
          : {
              i,
              name: nameOf(branch, run, origin, strings),
              from: divergenceOf(run.commands, branch.commands)?.at ?? 0,
              to: branch.at,
            },
      ),
    [run, origin, strings],
  );
  return (
    <div className={css["strip"]} style={{ left, width }}>
      {lines.map(({ i, name, from, to }) => (
        <button key={i} type="button" onClick={() => player.compare(i)}>
          <i style={{ left: x(from), width: Math.max(28, x(to) - x(from)) }} />
          <span
            style={
              x(from) < width / 2
                ? { left: x(from) + 28, maxWidth: width - x(from) - 28 }
                : { right: width - x(from) + 8, maxWidth: x(from) }
            }
          >
            {name} · <u>{strings.compare}</u>
          </span>
        </button>
      ))}
    </div>
  );
}
