/** The animated servers, small inside the lock's capsule or filling the stage. A click crashes or restarts one. */
import { type ProcessId, sidesOf } from "../../../../engine/index.ts";
import { clusterAt, reachableFrom, serversAt, type ServerSnapshot, targetOf } from "../../../../engine/replay.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { MemberButton } from "../../stage/cluster/member.tsx";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { clickLabel, clickOn } from "../../stage/faults.ts";
import { ringOrder } from "./cluster/partition.ts";
import { Sides } from "./cluster/sides.tsx";
import { Message } from "./message.tsx";
import css from "./servers.module.css";
import { type Ring, ringOf } from "./ring.ts";
import { isVisible, linkBetween, serverModel, timerLeft, visibleMessages } from "./server-state.ts";
import { useHighlight } from "./use-highlight.ts";

/** With more messages than this, labels would overlap. */
const LABELLED_MAX = 8;

export function Servers({ open }: { readonly open: boolean }) {
  const [ref, size] = useSize();
  const moment = useReplayFrame();
  const { replay, at } = moment;
  const [servers, cluster] = [serversAt(replay, at), clusterAt(replay, at)];
  const ids = open ? ringOrder(cluster) : servers.map(({ id }) => id);
  const ring = size && ringOf(ids, size, open);
  const messages = visibleMessages(moment);
  return (
    <div
      ref={ref}
      className={css["servers"]}
      data-small={open ? undefined : ""}
      data-crowded={messages.length > LABELLED_MAX ? "" : undefined}
      data-split={open && sidesOf(ids, cluster.cuts).length > 0 ? "" : undefined}
    >
      {ring === null ? null : (
        <>
          {open ? <Sides ring={ring} /> : null}
          <Links ring={ring} servers={servers} />
          {messages.map((sent) => (
            <Message key={replay.messages.indexOf(sent)} message={sent} ring={ring} />
          ))}
          {servers.map((server) => (
            <Server key={server.id} server={server} ring={ring} small={!open} />
          ))}
        </>
      )}
    </div>
  );
}

function Links({ ring, servers }: { readonly ring: Ring; readonly servers: readonly ServerSnapshot[] }) {
  const moment = useReplayFrame();
  const { replay, at, playbackTime } = moment;
  const line = (from: ProcessId, to: ProcessId) => {
    const [a, b] = [ring.between(from, to, 0), ring.between(from, to, 1)];
    return { x1: a?.x, y1: a?.y, x2: b?.x, y2: b?.y };
  };
  const beating = isVisible(replay.messages[0]?.duration ?? 0, moment)
    ? []
    : servers.filter(({ role }) => role === "leader");
  return (
    <svg className={css["links"]} aria-hidden>
      {servers.flatMap((a, i) =>
        servers.slice(i + 1).map((b) => {
          const state = linkBetween(a, b, moment);
          return (
            <line
              key={a.id + b.id}
              {...line(a.id, b.id)}
              data-state={state}
              pathLength={state === "cut" ? 1 : undefined}
            />
          );
        }),
      )}
      {beating.flatMap((leader) =>
        reachableFrom(leader, replay, at)
          .filter(({ id }) => id !== leader.id)
          .map(({ id }) => (
            <line
              key={leader.id + id}
              className={css["grain"]}
              {...line(leader.id, id)}
              strokeDashoffset={-playbackTime * 36}
            />
          )),
      )}
    </svg>
  );
}

/** Without a ring, the server stands in the flow. */
export function Server({
  server,
  ring,
  small,
}: {
  readonly server: ServerSnapshot;
  readonly ring?: Ring;
  readonly small: boolean;
}) {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const moment = useReplayFrame();
  const { at, pending } = moment;
  const highlighted = useHighlight();
  const { id } = server;
  const { x, y = 0 } = ring?.placeOf(id) ?? {};
  return (
    <MemberButton
      member={serverModel(server, moment, strings)}
      timer={timerLeft(server, moment)}
      small={small}
      data-highlighted={highlighted(id)}
      data-low={ring && y > ring.middle ? "" : undefined}
      title={clickLabel(server, strings.lang)}
      aria-busy={
        pending === "chapter" ? undefined : pending?.some((action) => action.at > at && targetOf(action.command) === id)
      }
      style={ring && { left: x, top: y, width: 2 * ring.radius }}
      onClick={() => void player.dispatch(clickOn(server).command)}
    />
  );
}
