/** Where a session holds the lock: whose each one is now, and for whom it took the lock. */
import { useMessages } from "../../../i18n/store.ts";
import { SESSION_WORDS, sessionSaid } from "../../../playback/store/session-strings.ts";
import { useView } from "../../../playback/store/use.ts";
import css from "./sessions.module.css";

export function Sessions() {
  const words = useMessages(SESSION_WORDS);
  const sessions = useView(({ lab }) => lab?.sessions);
  if (sessions === undefined || sessions.length === 0) return null;
  return (
    <section role="group" aria-label={words.title}>
      <h3>{words.title}</h3>
      <ul className={css["sessions"]}>
        {sessions.map((session) => {
          const { whose, lock } = sessionSaid(words, session);
          return (
            <li key={session.id} data-holds={session.takenBy.length > 0 ? "" : undefined}>
              <code>{session.id}</code> <span>{whose}</span> <b>{lock}</b> <small lang="en">{session.state}</small>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
