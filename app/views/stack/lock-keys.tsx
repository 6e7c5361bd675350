/** A lock's queue as one member stores it. Each key names its lease, and the entry that created it. */
import { type EtcdView, type KeyChange, type LabView, ownerOfKey, SECOND } from "../../../engine/index.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { leaderId } from "../../playback/store/selectors.ts";
import { hasLock } from "../lock/card-model.ts";
import { LOCK_MESSAGES } from "../lock/messages.ts";
import queueCss from "../lock/queue.module.css";
import { Lease } from "../lock/queue.tsx";
import { keyName } from "./entry-text.ts";
import type { LayerProps } from "./following.ts";
import { STACK_MESSAGES } from "./messages.ts";
import css from "./stack.module.css";

const KEYS_MAX = 3;

interface Props extends LayerProps {
  readonly lab: LabView;
}

type LockKey = KeyChange & { readonly id: string };

function keysOf({ lock, isHolderUnknown }: LabView, { keys }: EtcdView): LockKey[] {
  return [...keys.values()]
    .filter(({ id }) => isHolderUnknown === true || id === lock || id.startsWith(`${lock}/`))
    .flatMap(({ id, changes }) => changes.slice(-1).map((last) => ({ ...last, id })))
    .filter(({ type }) => type === "put")
    .toSorted((a, b) => a.createRevision - b.createRevision);
}

export function LockKeys(props: Props) {
  const messages = useMessages(LOCK_MESSAGES);
  const { lab, etcd, following } = props;
  const all = keysOf(lab, etcd);
  // The followed key takes the last place, if it is further back in the queue.
  const marked = all.findIndex(({ id }) => following.marks.key.has(id));
  const shown = all.filter((_, i) => i < KEYS_MAX - 1 || i === Math.max(marked, KEYS_MAX - 1));
  const placeOf = (key: LockKey | undefined) => lab.queue.find(({ order }) => order === key?.createRevision);
  return (
    <ol className={css["keys"]}>
      {shown.map((key, i) => (
        <Key
          key={key.id}
          {...props}
          stored={key}
          rank={all.indexOf(key) + 1}
          watchesPrevious={(placeOf(key)?.watches ?? null) === placeOf(shown[i - 1])?.identity}
        />
      ))}
      {all.length === 0 && <li className={css["empty"]}>{messages.empty(lab.lock)}</li>}
      {all.length > shown.length && <li className={css["more"]}>+ {messages.more(all.length - shown.length)}</li>}
    </ol>
  );
}

interface KeyProps extends Props {
  readonly stored: LockKey;
  readonly rank: number;
  readonly watchesPrevious: boolean;
}

function Key({ stored, rank, watchesPrevious, ...props }: KeyProps) {
  const lang = useLang();
  const messages = STACK_MESSAGES[lang];
  const lock = LOCK_MESSAGES[lang];
  const { view, lab, etcd, following } = props;
  const { id, lease, createRevision, value } = stored;
  const name = keyName({ owner: ownerOfKey(stored, etcd.leases), lease, keys: [id] }, view, lang);
  const entry = [...etcd.entries.values()].findLast(({ revision }) => revision === createRevision);
  const isQueue = hasLock(lab) && !lab.isHolderUnknown;
  // A member that is behind may still have a former holder's key first.
  const holds = isQueue && lab.queue[0]?.order === createRevision;
  const isMarked = following.marks.key.has(id);
  return (
    <li
      className={queueCss["entry"]}
      data-holds={holds ? "" : undefined}
      data-arrow={watchesPrevious ? "" : undefined}
      data-marked={isMarked ? "" : undefined}
    >
      <p>
        <button
          type="button"
          className={css["follow"]}
          title={id}
          aria-label={messages.follow(name)}
          aria-pressed={isMarked}
          onClick={() => following.toggle("key", id)}
        >
          <b>{name}</b>
        </button>
        {isQueue ? (
          <span className={queueCss["rank"]}>{holds ? lock.holder : lock.place(rank)}</span>
        ) : (
          <samp title={value}>{value}</samp>
        )}
      </p>
      <p className={css["origin"]}>
        {messages.revision(createRevision)} <span>{entry && messages.fromEntry(entry.index)}</span>
      </p>
      {lease === null ? (
        <p>
          {lock.systems.etcd.lease} <b>{lock.noExpiry}</b>
        </p>
      ) : (
        <KeyLease {...props} id={lease} name={name} />
      )}
    </li>
  );
}

function KeyLease({ view, etcd, following, id, name }: Props & { readonly id: string; readonly name: string }) {
  const messages = useMessages(STACK_MESSAGES);
  const label = useMessages(LOCK_MESSAGES).systems.etcd.lease;
  const lease = etcd.leases.get(id);
  const isRevoking = lease?.state === "expiring";
  const status = messages.leases[isRevoking ? "revoking" : leaderId(view) === null ? "uncounted" : "elsewhere"];
  return (
    <div className={css["lease"]}>
      {lease === undefined || lease.expiresAt === null || isRevoking ? (
        <p>
          {label}{" "}
          <span className={isRevoking ? css["warning"] : undefined} title={status}>
            {status}
          </span>
        </p>
      ) : (
        <Lease label={label} place={{ ...lease, span: lease.ttl * SECOND }} />
      )}
      <button
        type="button"
        title={id}
        aria-label={messages.follow(`${name}: ${label}`)}
        aria-pressed={following.marks.lease.has(id)}
        onClick={() => following.toggle("lease", id)}
      />
    </div>
  );
}
