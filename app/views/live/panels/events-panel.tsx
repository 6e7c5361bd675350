import { memo } from "react";
import { type Note, SECOND } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePauseAt, useView, useRunState } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { WhyButton } from "../../why-button/why-button.tsx";
import { PANEL_MESSAGES } from "./messages.ts";
import { noteKey, NoteLine } from "./note-line.tsx";
import css from "./panels.module.css";
import { STATUS_MESSAGES } from "../../picture/headline/status-messages.ts";

const LISTED = 80;

/** The event log, newest first. Clicking an event seeks to it. */
export default function EventsPanel() {
  const messages = useMessages(PANEL_MESSAGES);
  const notes = useView((view) => view.notes);
  const isEnsemble = useView((view) => accountFor(view).isEnsemble);
  const listed = notes.slice(-LISTED).reverse();
  return (
    <div className={css["panel"]}>
      {listed.length === 0 ? <p className={css["quiet"]}>{messages.eventsNone}</p> : null}
      {isEnsemble && <p className={css["quiet"]}>{messages.eventsStandIn}</p>}
      <ol className={css["events"]}>
        {listed.map((note) => (
          <EventRow key={noteKey(note)} note={note} />
        ))}
      </ol>
    </div>
  );
}

const EventRow = memo(function EventRow({ note }: { readonly note: Note }) {
  const { number, seconds } = useLanguage();
  const messages = useMessages(STATUS_MESSAGES);
  const origin = useRunState(originOf);
  const pauseAt = usePauseAt();
  const time = number((note.at - origin) / SECOND, 3);
  return (
    <li>
      <button type="button" aria-label={messages.goTo(seconds(note.at - origin))} onClick={() => pauseAt(note.at)}>
        {time}
      </button>
      <span>
        <NoteLine note={note} />
      </span>
      <WhyButton question={{ about: "event", event: note.event, at: note.at }} />
    </li>
  );
});
