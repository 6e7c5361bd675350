import { useEffect, useRef, useState } from "react";
import { nameOf } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { useView, useRunId } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { logSummary } from "../../stage/log/summary.ts";
import { flightName } from "./flight-labels.ts";
import { TOOL_MESSAGES } from "./tool-messages.ts";

const EVERY_MS = 3_000;
const LISTED = 6;

/** Describes the messages and logs for screen readers, at intervals rather than on each frame. */
export default function StageSummary() {
  const language = useLanguage();
  const messages = useMessages(TOOL_MESSAGES);
  const runId = useRunId();
  const ids = useView(memberIds);
  const [summary, setSummary] = useState("");
  const before = useRef("");

  useEffect(() => {
    const announce = (): void => {
      const { view } = readRunState(runId);
      const flights = [...view.flights.values()];
      const items = flights
        .slice(0, LISTED)
        .map((flight) =>
          messages.summaryItem(flightName(language, flight), nameOf(view, flight.from), nameOf(view, flight.to)),
        );
      const listed = language.list(items);
      const more = flights.length - items.length;
      const label =
        flights.length === 0
          ? messages.summaryNone
          : messages.summary(flights.length, more > 0 ? messages.summaryMore(listed, more) : listed);
      const logs = ids.flatMap((id) => logSummary(view, id, language.lang) ?? []);
      const all = [label, ...logs].join("\n");
      if (all === before.current) return;
      before.current = all;
      setSummary(all);
    };
    announce();
    const timer = window.setInterval(announce, EVERY_MS);
    return () => window.clearInterval(timer);
  }, [runId, language, messages, ids]);

  return (
    <div className="sr-only">
      {summary.split("\n").map((line) => (
        <p key={line}>{line}</p>
      ))}
    </div>
  );
}
