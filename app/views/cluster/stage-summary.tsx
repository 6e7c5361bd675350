import { useEffect, useRef, useState } from "react";
import { useLanguage } from "../../i18n/use-text.ts";
import { everLed, memberIds } from "../../playback/store/selectors.ts";
import { useView, useRunId } from "../../playback/live/use.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { flightName } from "./flight-labels.ts";

const EVERY_MS = 3_000;
const LISTED = 6;

/** Describes the messages and logs for screen readers, at intervals rather than on each frame. */
export default function StageSummary() {
  const language = useLanguage();
  const { text, list } = language;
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
          text("stage.summary.item", { kind: flightName(language, flight), from: flight.from, to: flight.to }),
        );
      const listed = list(items);
      const more = flights.length - items.length;
      const label =
        flights.length === 0
          ? text("stage.summary.none")
          : text("stage.summary", {
              count: flights.length,
              list: more > 0 ? text("stage.summary.more", { list: listed, more }) : listed,
            });
      const logs = (everLed(view) ? ids : []).map((id) => {
        const member = view.members.get(id);
        const last = view.logs.get(id)?.cells.at(-1);
        return member === undefined || last === undefined
          ? text("member.log.empty", { id })
          : text("member.log", {
              id,
              length: member.lastIndex,
              term: last.term,
              commit: member.commit,
              applied: member.applied,
            });
      });
      const all = [label, ...logs].join("\n");
      if (all === before.current) return;
      before.current = all;
      setSummary(all);
    };
    announce();
    const timer = window.setInterval(announce, EVERY_MS);
    return () => window.clearInterval(timer);
  }, [runId, language, text, list, ids]);

  return (
    <div className="sr-only">
      {summary.split("\n").map((line) => (
        <p key={line}>{line}</p>
      ))}
    </div>
  );
}
