import { clientName, isDown, type SessionView } from "../../../../engine/index.ts";
import { holdsAt, hostsAt } from "../../../../engine/api/replay.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { withLabelText } from "../../../shared/link/labels.ts";
import { describeSession, SESSION_MESSAGES } from "../../session-messages.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { Crown } from "../../stage/cluster/member.tsx";
import css from "./hosts.module.css";
import { useServerClick } from "./server-click.ts";
import sessionCss from "./sessions.module.css";
import { shortLabel } from "./short-label.ts";
import { useHighlight } from "./use-highlight.ts";
import { useLabels } from "./use-labels.ts";

/** Servers that hold no elections, each with its own copy of the lock. A click crashes or restarts one. */
/** The letters that fit under a server. */
const LABEL_LETTERS = 8;

export function Hosts({ showsSessions }: { readonly showsSessions: boolean }) {
  const strings = useStoryStrings();
  const clickOn = useServerClick();
  const { replay, at } = useReplayFrame();
  const highlighted = useHighlight();
  const labels = useLabels();
  const sessions = hostsAt(replay, at)[0]?.sessions;
  return (
    <div className={css["hosts"]}>
      {hostsAt(replay, at).map((host, i, all) => {
        const { id, role, liveness, keeps } = host;
        const runs = liveness === "running";
        const displayState = strings.roles[runs ? role : liveness];
        const owner = isDown(liveness) ? undefined : keeps && clientName(keeps);
        const from = role === "alone" ? undefined : all[i - 1]?.id;
        const isCut = from !== undefined && holdsAt({ is: "unreachable", who: id, from }, replay, at);
        const description = [displayState, owner !== undefined && strings.lab.keeps(owner), isCut && strings.split];
        return (
          <button
            key={id}
            type="button"
            className={css["host"]}
            data-stand={runs ? role : "down"}
            data-highlighted={highlighted(id)}
            data-link={from && (isCut ? "cut" : "whole")}
            aria-label={`${withLabelText(id, labels[id])}: ${description.filter(Boolean).join(", ")}`}
            title={clickOn(host).label}
            onClick={clickOn(host).run}
          >
            {runs && role === "primary" && <Crown />}
            <b>{id}</b>
            <i
              data-owner={owner}
              data-mark={runs ? undefined : isDown(liveness) ? "✕" : "‖"}
              hidden={runs && owner === undefined}
            />
            {role === "alone" ? null : <span> {displayState}</span>}
            {labels[id] && <small>{shortLabel(labels, id, LABEL_LETTERS)}</small>}
          </button>
        );
      })}
      {showsSessions && sessions && <Sessions sessions={sessions} />}
    </div>
  );
}

const PLACES = [0, 1];

/** Two database sessions. An empty slot is kept for a missing one, so that nothing moves when it opens. */
function Sessions({ sessions }: { readonly sessions: readonly SessionView[] }) {
  const strings = useMessages(SESSION_MESSAGES);
  return (
    <ul className={sessionCss["sessions"]} aria-label={strings.title}>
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
