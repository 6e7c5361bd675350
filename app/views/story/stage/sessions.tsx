import type { SessionView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { SESSION_WORDS, sessionSaid } from "../../../playback/store/session-strings.ts";
import css from "./sessions.module.css";

const PLACES = [0, 1];

/** The two sessions that a story is about. A place stays empty, so that nothing moves when one comes. */
export function Sessions({ sessions }: { readonly sessions: readonly SessionView[] }) {
  const words = useMessages(SESSION_WORDS);
  return (
    <ul className={css["sessions"]} aria-label={words.title}>
      {PLACES.map((place) => {
        const session = sessions[place];
        if (session === undefined) return <li key={place} aria-hidden />;
        const { whose, lock } = sessionSaid(words, session);
        return (
          <li key={place} data-takers={Math.min(2, new Set(session.takenBy).size)}>
            <span>
              {words.session(session.id)} · {whose}
            </span>{" "}
            <b>{lock}</b>
          </li>
        );
      })}
    </ul>
  );
}
