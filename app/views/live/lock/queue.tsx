/** What the servers store for the lock: its entries in order, and each system's own state. */
import { memo, useEffect, useRef } from "react";
import { useShallow } from "zustand/react/shallow";
import {
  clientName,
  type Hold,
  isDown,
  type LabClientView,
  type LabView,
  type ProcessId,
  type QueuePlace,
  spansAt,
  withClientNames,
} from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { leaseLevel } from "../../../shared/draw/lease-level.ts";
import type { LockRow } from "../../../shared/view/lock-facts.ts";
import { accountFor, areLeasesStopped, clusterOf } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { watcherNames } from "../../../shared/view/watchers.ts";
import { writeText } from "../../../shared/ui/write-text.ts";
import { describeSession, SESSION_MESSAGES } from "../../session-messages.ts";
import { STACK_MESSAGES } from "../../picture/model/messages.ts";
import { LANE_MESSAGES } from "../../stage/timeline/messages.ts";
import { statusText } from "../../stage/lock/card-model.ts";
import { LOCK_MESSAGES, type LockMessages } from "../../stage/lock/messages.ts";
import css from "./queue.module.css";

type System = keyof LockMessages["systems"];

interface Props {
  readonly lab: LabView;
  readonly system: System;
  readonly shown: readonly LockRow[];
  /** The number of entries after those that are shown. */
  readonly hidden: number;
  readonly columns: number;
  /** The rows that have a client card. On a phone, the card shows their entry. */
  readonly carded: readonly LockRow[];
}

export function Queue({ lab, system, shown, hidden, columns, carded }: Props) {
  const messages = useMessages(LOCK_MESSAGES);
  const ranks = useMessages(STACK_MESSAGES);
  const replaced = useView(useShallow(replacedServers));
  const isListing = lab.goal === "listing";
  if (lab.row !== undefined)
    return (
      <p className={css["single"]}>
        <code>{lab.lock}</code> <b>{messages.row(lab.row.value, lab.row.version)}</b>
      </p>
    );
  if (shown.length === 0)
    return (
      <p className={css["single"]} data-empty="">
        {emptyText(messages, lab, replaced)}
      </p>
    );
  return (
    <ol className={css["queue"]} style={{ "--columns": columns }}>
      {shown.map((row, i) =>
        row.place === null ? (
          <LostEntry key={row.client?.id} {...{ lab, row, system }} />
        ) : (
          <Entry
            key={row.place.identity}
            {...{ row, system }}
            place={row.place}
            lock={lab.lock}
            isListing={isListing}
            isOnCard={carded.includes(row)}
            rank={isListing ? messages.listed : row.holds ? ranks.holder : ranks.place(placeOf(row, shown))}
            watchesPrevious={row.place.watches === shown[i - 1]?.place?.identity}
          />
        ),
      )}
      {hidden > 0 ? <li className={css["more"]}>+ {messages.more(hidden)}</li> : null}
    </ol>
  );
}

/** The servers that still act as the primary, although another has taken over. */
const replacedServers = (view: Mirror): ProcessId[] =>
  spansAt(accountFor(view), view.at, "replaced").map(({ process }) => process);

/** A single server may keep a copy of the key, although that gives nobody the lock. */
export function emptyText(messages: LockMessages, lab: LabView, replaced: readonly ProcessId[]): string {
  const { isHolderUnknown, copies = {}, lock } = lab;
  if (isHolderUnknown) return messages.holderUnknown;
  const former = replaced.find((id) => id in copies);
  if (former !== undefined) return messages.onlyOnReplaced(former);
  return Object.keys(copies).length > 0 ? messages.grantedToNobody : messages.empty(lock);
}

/** A row whose entry is lost takes no place in the queue. */
export function placeOf(row: LockRow, rows: readonly LockRow[]): number {
  return rows.filter(({ place }) => place !== null).indexOf(row) + 1;
}

interface EntryProps {
  readonly row: LockRow;
  readonly place: QueuePlace;
  readonly system: System;
  readonly lock: string;
  readonly rank: string;
  readonly watchesPrevious: boolean;
  readonly isOnCard: boolean;
  /** Its value and its watchers matter, and not its place in a queue. */
  readonly isListing: boolean;
}

/** In these systems each client has a key of its own. In the others, one object names its owner. */
const HAS_OWN_KEYS: ReadonlySet<System> = new Set(["etcd", "zookeeper"]);

/** Where etcd's clients compete for one key, an entry's identity is its lease, and not a key under the lock's prefix. */
export function entryName(system: System, lock: string, identity: string): string {
  const isKey = system === "etcd" ? identity.startsWith(`${lock}/`) : HAS_OWN_KEYS.has(system);
  return isKey ? withClientNames(identity) : lock;
}

/** The hold that a client still believes in, although the servers have ended it. */
export function lostHoldOf({ held, goal }: LabView, client: LabClientView | null): Hold | undefined {
  if (client?.standing !== "stale-holder" || goal === "version") return undefined;
  return held.findLast(({ identity, to }) => identity === client.identity && to !== null);
}

function LostEntry({ lab, row: { client }, system }: Pick<Props, "lab" | "system"> & { readonly row: LockRow }) {
  const [{ seconds }, messages, { endings }] = [useLanguage(), useMessages(LOCK_MESSAGES), useMessages(LANE_MESSAGES)];
  const origin = useRunState(originOf);
  const hold = lostHoldOf(lab, client);
  if (hold === undefined || client === null) return null;
  const terms = messages.systems[system];
  const name = entryName(system, lab.lock, hold.identity ?? "");
  return (
    <li className={css["entry"]} data-lost="">
      <p>
        <b>{clientName(client.id)}</b>
        <code title={name}>
          <s>
            <bdi>{name}</bdi>
          </s>
        </code>
      </p>
      {hold.token === null ? null : (
        <p>
          {terms.order} <samp>{hold.token}</samp>
        </p>
      )}
      <p className={css["ending"]}>
        {messages.endedAt(endings[hold.ending ?? "deleted"], seconds((hold.to ?? 0) - origin, 1))}
      </p>
    </li>
  );
}

const Entry = memo(function Entry({
  row,
  place,
  system,
  lock,
  rank,
  watchesPrevious,
  isOnCard,
  isListing,
}: EntryProps) {
  const language = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  const terms = messages.systems[system];
  const owner = row.client === null ? "?" : clientName(row.client.id);
  const watched = place.watches === "*" ? messages.watchesAll : row.watches ? clientName(row.watches) : place.watches;
  const hasOwnKey = HAS_OWN_KEYS.has(system);
  const identity = withClientNames(place.identity);
  const name = entryName(system, lock, place.identity);
  return (
    <li
      className={css["entry"]}
      data-holds={row.holds ? "" : undefined}
      data-on-card={isOnCard ? "" : undefined}
      data-arrow={watchesPrevious ? "" : undefined}
    >
      <p>
        <b>{owner}</b>
        <code title={name}>
          <bdi>{name}</bdi>
        </code>
        <span className={css["rank"]}>{rank}</span>
      </p>
      {hasOwnKey && place.order === null ? null : (
        <p>
          {hasOwnKey ? terms.order : terms.identity}
          <samp title={hasOwnKey ? undefined : identity}>{hasOwnKey ? place.order : identity}</samp>
        </p>
      )}
      {isListing && <Contents name={place.identity} />}
      <Lease label={terms.lease} place={place} />
      <p className={css["note"]}>
        {place.remark !== undefined
          ? statusText(language, row)
          : watched === null
            ? null
            : messages.watches(owner, watched)}
      </p>
    </li>
  );
});

function Contents({ name }: { readonly name: string }) {
  const messages = useMessages(LOCK_MESSAGES);
  const value = useView(({ etcd }) => etcd?.keys.get(name)?.changes.at(-1)?.value);
  const watchers = useView((view) => watcherNames(view, name).join(", "));
  return (
    <>
      <p>
        {messages.value} <samp>{value}</samp>
      </p>
      <p>
        {messages.watchedBy} <samp>{watchers || "–"}</samp>
      </p>
    </>
  );
}

interface LeaseProps {
  readonly label: string;
  readonly place: Pick<QueuePlace, "expiresAt" | "renewedAt" | "span">;
  readonly isShort?: boolean;
}

/** The time left, as text and as a bar. Both are written on each frame, outside React. */
export function Lease({ label, place, isShort = false }: LeaseProps) {
  const { seconds } = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  const player = usePlayer();
  // Independent servers each expire their own copy of the key.
  const unknown = useView(({ lab }) => lab?.independent === true) ? messages.perServer : messages.noExpiry;
  const isStopped = useView(areLeasesStopped);
  const text = useRef<HTMLElement>(null);
  const bar = useRef<HTMLElement>(null);
  useEffect(() => {
    let shown = "";
    return player.onFrame((_view, now) => {
      const time = place.expiresAt === null ? null : seconds(Math.max(0, place.expiresAt - now), 1);
      const left = time === null ? unknown : isStopped ? messages.stopped : isShort ? time : messages.left(time);
      if (left === shown || text.current === null) return;
      shown = left;
      writeText(text.current, left);
      bar.current?.style.setProperty("scale", `${isStopped ? 0 : leaseLevel(place, now)} 1`);
    });
  }, [player, place, messages, seconds, isShort, isStopped, unknown]);
  return (
    <p className={css["lease"]}>
      {label}
      <b ref={text}> </b>
      {place.expiresAt === null ? null : (
        <span>
          <i ref={bar} />
        </span>
      )}
    </p>
  );
}

const SESSIONS_SHOWN = 4;

/** Each server's copy of the key where they can differ, and the database's sessions. */
export function ServerState({ lab: { copies, sessions } }: { readonly lab: LabView }) {
  const [messages, sessionMessages] = [useMessages(LOCK_MESSAGES), useMessages(SESSION_MESSAGES)];
  const servers = useView((view) => view.memberIds);
  const active = (sessions ?? []).toSorted((a, b) => b.takenBy.length - a.takenBy.length);
  return (
    <ul className={css["state"]} data-sessions={sessions && ""}>
      {copies === undefined || servers.length < 2
        ? null
        : servers.map((id) => <ServerCopy key={id} id={id} owner={copies[id]} />)}
      {active.slice(0, SESSIONS_SHOWN).map((session) => {
        const { whose, lock } = describeSession(sessionMessages, session);
        return (
          <li key={session.id} title={session.state} data-holds={session.takenBy.length > 0 ? "" : undefined}>
            {[sessionMessages.session(session.id), whose, lock].filter(Boolean).join(" · ")}
          </li>
        );
      })}
      {active.length > SESSIONS_SHOWN ? <li>+ {messages.more(active.length - SESSIONS_SHOWN)}</li> : null}
    </ul>
  );
}

function ServerCopy({ id, owner }: { readonly id: ProcessId; readonly owner: ProcessId | undefined }) {
  const messages = useMessages(LOCK_MESSAGES);
  const isCrashed = useView((view) =>
    isDown(clusterOf(view).members.find((one) => one.id === id)?.liveness ?? "running"),
  );
  const name = useView((view) => (replacedServers(view).includes(id) ? messages.replacedServer(id) : id));
  if (isCrashed) return <li>{messages.crashedServer(id)}</li>;
  return <li data-holds={owner && ""}>{messages.copy(name, owner === undefined ? null : clientName(owner))}</li>;
}
