/** A row under the sandbox's timeline that shows the other branches, each from the time at which it diverges. */
import { useCallback, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { divergenceOf } from "../../../engine/index.ts";
import css from "./branches.module.css";
import { nameOf } from "./names.ts";
import { MESSAGES } from "./messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { usePlayback, usePlaybackValue } from "../../playback/use.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import type { TimelineRowProps } from "../../views/timeline/timeline.tsx";

/** Only the latest branches are shown. The dialog lists them all. */
const SHOWN_MAX = 2;

export default function Strip({ x, width }: TimelineRowProps) {
  const [strings, playback] = [useMessages(MESSAGES), usePlayback()];
  const state = usePlaybackValue(useShallow((now) => [now.info().branches, now.info().compared, now.info().revision]));
  const run = useAsync(
    useCallback(() => playback.recording(), [playback]),
    state,
  );
  const { origin } = playback.position();
  const lines = useMemo(() => {
    if (!run || run instanceof Error) return [];
    return [...(run.futures ?? []).entries()].slice(-SHOWN_MAX).map(([i, branch]) => ({
      i,
      name: nameOf(branch, run, origin, strings),
      from: divergenceOf(run.commands, branch.commands)?.at ?? 0,
      to: branch.at,
    }));
  }, [run, origin, strings]);
  return (
    <div className={css["strip"]}>
      {lines.map(({ i, name, from, to }) => (
        <button key={i} type="button" onClick={() => playback.compare(i)}>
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
