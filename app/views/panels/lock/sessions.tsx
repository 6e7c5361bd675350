/** For session-level locks: the client that uses each session, and the client for which it took the lock. */
import { useMessages } from "../../../i18n/store.ts";
import { SESSION_MESSAGES, describeSession } from "../../../playback/store/session-strings.ts";
import { useView } from "../../../playback/store/use.ts";
import css from "./sessions.module.css";

export function Sessions() {
  const strings = useMessages(SESSION_MESSAGES);
  const sessions = useView(({ lab }) => lab?.sessions);
  if (sessions === undefined || sessions.length === 0) return null;
  return (
    <section role="group" aria-label={strings.title}>
      <h3>{strings.title}</h3>
      <ul className={css["sessions"]}>
        {sessions.map((session) => {
          const { whose, lock } = describeSession(strings, session);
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
