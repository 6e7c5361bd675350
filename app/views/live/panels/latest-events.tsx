import { SECOND } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { originOf, subjectOf } from "../../../playback/store/selectors.ts";
import { accountFor, everLed } from "../../../shared/view/facts.ts";
import { useView, useRunState } from "../../../playback/live/use.ts";
import { useThrottledPart, useThrottledView } from "../../../playback/live/use-throttled.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { WhyButton } from "../../why-button/why-button.tsx";
import { latestNote, NoteLine } from "./note-line.tsx";
import { noteLine } from "../../picture/headline/note-text.ts";
import css from "./panels.module.css";
import { STATUS_MESSAGES } from "../../picture/headline/status-messages.ts";

/** Loaded on demand, because violations are rare. */
const ViolationLine = lazyPanel(() => import("./violation-line.tsx"));

/** The line under the stage that shows the latest event and its reason. */
export default function LatestEvents({ showsRaft }: { readonly showsRaft: boolean }) {
  const language = useLanguage();
  const messages = useMessages(STATUS_MESSAGES);
  const { number } = language;
  const account = accountFor(useThrottledView());
  const origin = useRunState(originOf);
  const notes = useThrottledPart((view) => view.notes);
  const playing = useRunState((state) => state.playing);
  const violation = useView((view) => view.violation);
  // During playback the line shows new events instead. The invariants indicator stays red.
  const shown = playing ? null : violation;
  const isRegister = useRunState(subjectOf) === "raft";
  const isRaftStarting = useView((view) => view.lab === null && !everLed(view));
  const highlight = useRunState((state) => state.highlight);
  // The event that Auto speed slowed down for stays until the next one.
  const latest = highlight ?? latestNote(notes, isRegister || showsRaft);
  // The servers of a lock start before its clock does.
  const note = latest !== undefined && latest.at >= origin ? latest : undefined;
  const idle = isRaftStarting ? messages.latestRaftStart : messages.latestNone;
  return (
    <section className={css["latest"]} aria-label={messages.latestLabel} data-broken={shown === null ? undefined : ""}>
      {shown !== null ? (
        <p>
          <time>{number((shown.at - origin) / SECOND, 3)}</time>
          <ViolationLine violation={shown} />
        </p>
      ) : note === undefined ? (
        <p title={idle}>{idle}</p>
      ) : (
        <p>
          <time>{number((note.at - origin) / SECOND, 3)}</time>
          <span title={noteLine(note, account, language)}>
            <NoteLine note={note} />
          </span>
          <WhyButton question={{ about: "event", event: note.event, at: note.at }} />
        </p>
      )}
    </section>
  );
}
