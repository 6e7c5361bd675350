import { Suspense, useMemo } from "react";
import { SECOND } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { originOf, playingOf } from "../../playback/store/selectors.ts";
import { useView, useRunState } from "../../playback/live/use.ts";
import { useThrottled } from "../../shared/ui/throttle.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { WhyButton } from "../why-button/why-button.tsx";
import { latestNotes, noteKey, NoteLine } from "./note-line.tsx";
import css from "./panels.module.css";

/** Faster updates are unreadable. */
const READABLE_MS = 150;

/** Loaded on demand, because violations are rare. */
const ViolationLine = lazyPanel(() => import("./violation-line.tsx"));

/** The line under the stage that shows the latest event and its reason, followed by the previous one. */
export default function LatestEvents() {
  const { text, number } = useLanguage();
  const origin = useRunState(originOf);
  const notes = useThrottled(
    useView((view) => view.notes),
    READABLE_MS,
  );
  const playing = useRunState(playingOf);
  const violation = useView((view) => view.violation);
  // During playback the line shows new events instead. The invariants indicator stays red.
  const shown = playing ? null : violation;
  const inLab = useView((view) => view.lab !== null);
  const isRaftStarting = useView(({ lab, leaderships }) => lab === null && leaderships.length === 0);
  const highlight = useRunState((state) => state.highlight);
  const lines = useMemo(() => {
    const latest = latestNotes(notes, 2, inLab);
    // The event that Auto speed slowed down for stays until the next one.
    const all =
      highlight === null ? latest : [highlight, ...latest.filter((note) => noteKey(note) !== noteKey(highlight))];
    return all.slice(0, shown === null ? 2 : 1);
  }, [notes, shown, inLab, highlight]);
  return (
    <section
      className={css["why"]}
      aria-label={text("why.label")}
      aria-live={playing ? "off" : "polite"}
      data-broken={shown === null ? undefined : ""}
    >
      {shown === null ? null : (
        <p>
          <time>{number((shown.at - origin) / SECOND, 3)}</time>
          <Suspense fallback={null}>
            <ViolationLine violation={shown} />
          </Suspense>
        </p>
      )}
      {lines.length === 0 ? <p>{text(isRaftStarting ? "why.nothing" : "why.quiet")}</p> : null}
      {lines.map((note) => (
        <p key={noteKey(note)}>
          <time>{number((note.at - origin) / SECOND, 3)}</time>
          <span>
            <NoteLine note={note} />
          </span>
          {note === lines[0] ? <WhyButton question={{ about: "event", event: note.event, at: note.at }} /> : null}
        </p>
      ))}
    </section>
  );
}
