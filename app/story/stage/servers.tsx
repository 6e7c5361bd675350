/** The servers, alive: small in the lock's capsule, or large. A click crashes one. */
import { isDown, linkKey, type ProcessId } from "../../../engine/index.ts";
import {
  asks,
  entryAt,
  heardLeader,
  hearersOf,
  part,
  type Server,
  serversAt,
  sidesOf,
  stretchAt,
  type Trip,
  valueAt,
} from "../../../engine/telling.ts";
import { useSize } from "../../ui/use-size.ts";
import type { Telling } from "../narrator.ts";
import { useMoment, useNarrator } from "../use.ts";
import { useWords } from "../words.ts";
import { Sides } from "./cluster/sides.tsx";
import { toggle } from "./faults.tsx";
import { type Ring, ringOf } from "./ring.ts";
import css from "./servers.module.css";

/** What would be seen for less would flicker: a message becomes the grain on its link, a timer stays full. */
const SEEN_SECONDS_MIN = 0.15;
/** The words of more messages would cover each other. */
const WORDED_MAX = 8;

export function Servers({ open }: { readonly open: boolean }) {
  const [ref, size] = useSize();
  const moment = useMoment();
  const { film, at } = moment;
  const servers = serversAt(film, at);
  const ring =
    size === null
      ? null
      : ringOf(
          servers.map(({ id }) => id),
          size,
          open,
        );
  const trips = film.trips.filter(
    (trip) => trip.at <= at && at < trip.at + trip.takes / (trip.lost ? 2 : 1) && isSeen(trip.takes, moment),
  );
  return (
    <div
      ref={ref}
      className={css["servers"]}
      data-small={open ? undefined : ""}
      data-crowded={trips.length > WORDED_MAX ? "" : undefined}
      data-split={open && sidesOf(film, at).length > 1 ? "" : undefined}
    >
      {ring === null ? null : (
        <>
          {open ? <Sides ring={ring} /> : null}
          <Links ring={ring} servers={servers} />
          {trips.map((trip) => (
            <Message key={film.trips.indexOf(trip)} trip={trip} ring={ring} />
          ))}
          {servers.map((server) => (
            <ServerButton key={server.id} server={server} ring={ring} />
          ))}
        </>
      )}
    </div>
  );
}

function isSeen(span: number, { ruler, watched }: Telling): boolean {
  const { from, to, lasts } = stretchAt(ruler, watched);
  return span * lasts >= SEEN_SECONDS_MIN * (to - from);
}

function Links({ ring, servers }: { readonly ring: Ring; readonly servers: readonly Server[] }) {
  const moment = useMoment();
  const { film, at, watched, opening } = moment;
  const cuts = valueAt(film.cuts, at);
  const line = (from: ProcessId, to: ProcessId) => {
    const [a, b] = [ring.between(from, to, 0), ring.between(from, to, 1)];
    return { x1: a?.x, y1: a?.y, x2: b?.x, y2: b?.y };
  };
  const beating = isSeen(film.trips[0]?.takes ?? 0, moment) ? [] : servers.filter(({ role }) => role === "leader");
  return (
    <svg className={css["links"]} aria-hidden>
      {servers.flatMap((a) =>
        servers.slice(a.place + 1).map((b) => {
          const cut =
            cuts.includes(linkKey({ from: a.id, to: b.id })) || cuts.includes(linkKey({ from: b.id, to: a.id }));
          const state = cut ? "cut" : isDown(a.liveness) || isDown(b.liveness) ? "down" : undefined;
          return <line key={a.id + b.id} {...line(a.id, b.id)} data-state={state} pathLength={cut ? 1 : undefined} />;
        }),
      )}
      {beating.flatMap((leader) =>
        hearersOf(leader, film, at)
          .filter(({ id }) => id !== leader.id)
          .map(({ id }) => (
            <line
              key={leader.id + id}
              className={css["grain"]}
              {...line(leader.id, id)}
              strokeDashoffset={-(opening ?? watched) * 36}
            />
          )),
      )}
    </svg>
  );
}

function Message({ trip, ring }: { readonly trip: Trip; readonly ring: Ring }) {
  const says: Readonly<Record<string, string>> = useWords().trips;
  const { at, film } = useMoment();
  const point = ring.between(trip.from, trip.to, part(at - trip.at, trip.takes));
  if (point === null || (film.programs.length > 0 && (trip.kind === "request" || trip.kind === "response")))
    return null;
  // A lock's entries are in the servers' own terms; the list beside them has the words.
  const entry =
    trip.carries === undefined
      ? undefined
      : film.programs.length > 0
        ? "≡"
        : film.store === undefined
          ? trip.carries
          : trip.carries.split(" ")[0];
  return (
    <span
      className={css["message"]}
      data-kind={entry === undefined ? trip.kind : "entry"}
      style={{ translate: `${point.x}px ${point.y}px` }}
      aria-hidden
    >
      <i style={{ rotate: `${point.angle}rad` }} />
      <b>{entry ?? says[trip.kind]}</b>
    </span>
  );
}

function ServerButton({ server, ring }: { readonly server: Server; readonly ring: Ring }) {
  const words = useWords();
  const narrator = useNarrator();
  const moment = useMoment();
  const { film, at, asked } = moment;
  const { id, liveness, role, term, votes } = server;
  const { x, y } = ring.placeOf(id);
  const runs = liveness === "running";
  const stand = runs ? role : liveness;
  const unheard = stand === "leader" && heardLeader(film, at)?.id !== id;
  const remark = unheard
    ? words.unheard
    : stand === "candidate" && votes > 0
      ? words.votes(votes, film.servers.length)
      : null;
  return (
    <button
      type="button"
      className={css["server"]}
      data-stand={unheard ? "unheard" : asks(server) ? "asks" : isDown(liveness) ? "down" : stand}
      data-low={y > ring.middle ? "" : undefined}
      aria-label={`${id}: ${words.roles[stand]}, ${words.term(term)}`}
      title={runs ? words.crash(id) : words.bringBack(id)}
      aria-busy={asked?.some((deed) => deed.at > at && "process" in deed.command && deed.command.process === id)}
      style={{ left: x, top: y, width: 2 * ring.radius }}
      onClick={() => void narrator.act(toggle(server))}
    >
      <svg viewBox="-50 -50 100 100" aria-hidden>
        <circle className={css["track"]} r="47" />
        <circle className={css["timer"]} r="47" pathLength="1" strokeDasharray={`${timerLeft(server, moment)} 1`} />
        <circle className={css["body"]} r="40" />
      </svg>
      <b>{id}</b> <span>{words.roles[stand]}</span> <small>{words.term(term)}</small>
      {remark === null ? null : <em>{remark}</em>}
    </button>
  );
}

function timerLeft({ place }: Server, moment: Telling): number {
  const { film, at } = moment;
  const timer = film.servers[place]?.timer ?? [];
  const [setAt, span] = entryAt(timer, at);
  if (span === null) return 0;
  const runsFor = (timer.find(([next]) => next > at)?.[0] ?? film.endsAt) - setAt;
  return isSeen(runsFor, moment) ? 1 - part(at - setAt, span) : 1;
}
