import { useEffect, useRef, useState } from "react";
import { useLanguage } from "../../../i18n/use-text.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { useRunId, useRunState, useView } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { logSummary } from "../../stage/log/summary.ts";
import { flightSummary } from "./flight-summary.ts";

const EVERY_MS = 3_000;

/** Describes the messages and logs for screen readers, at intervals rather than on each frame. */
export default function StageSummary() {
  const language = useLanguage();
  const runId = useRunId();
  const ids = useView(memberIds);
  // A paused run is described as it stands.
  const pausedView = useRunState(({ playing, view }) => (playing ? null : view));
  const [summary, setSummary] = useState("");
  const before = useRef("");

  useEffect(() => {
    const announce = (): void => {
      const view = pausedView ?? readRunState(runId).view;
      const logs = ids.flatMap((id) => logSummary(view, id, language.lang) ?? []);
      const all = [...flightSummary(view, language), ...logs].join("\n");
      if (all === before.current) return;
      before.current = all;
      setSummary(all);
    };
    announce();
    const timer = window.setInterval(announce, EVERY_MS);
    return () => window.clearInterval(timer);
  }, [runId, language, ids, pausedView]);

  return (
    <div className="sr-only">
      {summary.split("\n").map((line) => (
        <p key={line}>{line}</p>
      ))}
    </div>
  );
}
