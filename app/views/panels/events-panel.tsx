import { memo } from "react";
import { type Note, SECOND } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePauseAt, useView, useRunState } from "../../playback/live/use.ts";
import { originOf } from "../../playback/store/selectors.ts";
import { WhyButton } from "../why-button/why-button.tsx";
import { noteKey, NoteLine } from "./note-line.tsx";
import css from "./panels.module.css";

const LISTED = 80;

/** The event log, newest first. Clicking an event seeks to it. */
export default function EventsPanel() {
  const { text } = useLanguage();
  const notes = useView((view) => view.notes);
  const listed = notes.slice(-LISTED).reverse();
  return (
    <div className={css["panel"]}>
      {listed.length === 0 ? <p className={css["quiet"]}>{text("events.none")}</p> : null}
      <ol className={css["events"]}>
        {listed.map((note) => (
          <EventRow key={noteKey(note)} note={note} />
        ))}
      </ol>
    </div>
  );
}

const EventRow = memo(function EventRow({ note }: { readonly note: Note }) {
  const { text, number, seconds } = useLanguage();
  const origin = useRunState(originOf);
  const pauseAt = usePauseAt();
  const time = number((note.at - origin) / SECOND, 3);
  return (
    <li>
      <button
        type="button"
        aria-label={text("events.go", { time: seconds(note.at - origin) })}
        onClick={() => pauseAt(note.at)}
      >
        {time}
      </button>
      <span>
        <NoteLine note={note} />
      </span>
      <WhyButton question={{ about: "event", event: note.event, at: note.at }} />
    </li>
  );
});
