/** The servers in a small row, each with its crown, its term and its vote. A click crashes or restarts one. */
import { givenName } from "../../../../engine/index.ts";
import { reachableFrom, serversAt, type ServerSnapshot, targetOf } from "../../../../engine/api/replay.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { withLabelText } from "../../../shared/link/labels.ts";
import { wordingWithin } from "../../../shared/width-in-letters.ts";
import { MemberButton } from "../../stage/cluster/member.tsx";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { useServerClick } from "./server-click.ts";
import css from "./server-row.module.css";
import { serverModel, timerLeft } from "./server-state.ts";
import { shortLabel } from "./short-label.ts";
import { useHighlight } from "./use-highlight.ts";
import { useLabels } from "./use-labels.ts";

/** The letters that fit above a disc. */
const HEADING_LETTERS = 9;

export function ServerRow() {
  const strings = useStoryStrings();
  const moment = useReplayFrame();
  const { replay, at } = moment;
  const servers = serversAt(replay, at);
  const labels = useLabels();
  const running = servers.filter(({ liveness }) => liveness === "running");
  /** The row has no links, so a server says when a cut leaves it on the smaller side. */
  const remarkOn = (server: ServerSnapshot): string => {
    const { look, role, note } = serverModel(server, moment, strings);
    const reached = reachableFrom(server, replay, at).length;
    const isCutOff = server.liveness === "running" && reached < running.length && 2 * reached <= servers.length;
    if (isCutOff) return strings.split;
    return note ?? (look === "follower" ? "" : role);
  };
  /** A disc holds three characters of a name, so a longer wording stands above it unless a label does. */
  const headingOf = ({ id }: ServerSnapshot): string | undefined => {
    const { wordings = [], disc } = givenName(replay.account.topology, id) ?? {};
    const name = wordingWithin(wordings, HEADING_LETTERS) ?? wordings.at(-1);
    return shortLabel(labels, id, HEADING_LETTERS) ?? (name === disc || name === `…${disc}` ? undefined : name);
  };
  return (
    <ul className={css["row"]}>
      {servers.map((server) => (
        <li key={server.id}>
          <Server server={server} />
          <small>{remarkOn(server)}</small>
          {headingOf(server) && (
            <b data-label aria-hidden>
              {headingOf(server)}
            </b>
          )}
        </li>
      ))}
    </ul>
  );
}

export function Server({ server }: { readonly server: ServerSnapshot }) {
  const strings = useStoryStrings();
  const click = useServerClick()(server);
  const moment = useReplayFrame();
  const { at, pending } = moment;
  const highlighted = useHighlight();
  const { id } = server;
  const label = useLabels()[id];
  const member = serverModel(server, moment, strings);
  return (
    <MemberButton
      small
      member={{ ...member, label: withLabelText(member.label, label) }}
      timer={timerLeft(server, moment)}
      data-highlighted={highlighted(id)}
      title={click.label}
      aria-busy={
        pending === "chapter" ? undefined : pending?.some((action) => action.at > at && targetOf(action.command) === id)
      }
      onClick={click.run}
    />
  );
}
