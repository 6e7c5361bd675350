import type { SessionView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { SESSION_MESSAGES, describeSession } from "../../../playback/store/session-strings.ts";
import css from "./sessions.module.css";

const PLACES = [0, 1];

/** Two database sessions. An empty slot is kept for a missing one, so that nothing moves when it opens. */
export function Sessions({ sessions }: { readonly sessions: readonly SessionView[] }) {
  const strings = useMessages(SESSION_MESSAGES);
  return (
    <ul className={css["sessions"]} aria-label={strings.title}>
      {PLACES.map((place) => {
        const session = sessions[place];
        if (session === undefined) return <li key={place} aria-hidden />;
        const { whose, lock } = describeSession(strings, session);
        return (
          <li key={place} data-takers={Math.min(2, new Set(session.takenBy).size)}>
            <span>
              {strings.session(session.id)} · {whose}
            </span>{" "}
            <b>{lock}</b>
          </li>
        );
      })}
    </ul>
  );
}
