/** A row for each watch. Each event stands under the revision that caused it, and the arrow ends at the watcher. */
import type { WatchView } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { type RevisionAxis, revisionsOn } from "./axis.ts";
import { type CardContext, ClientCard } from "./client-card.tsx";
import { Columns } from "./columns.tsx";
import { STORE_MESSAGES } from "./messages.ts";
import { watchRows } from "./rows.ts";
import css from "./store.module.css";

/** The room that an unabbreviated event label needs, in pixels at a 16 px root font. */
const LONG_LABEL = 90;

interface Props extends CardContext {
  readonly axis: RevisionAxis;
}

export function WatchTable({ query, ...props }: Props & { readonly query: string }) {
  const messages = useMessages(STORE_MESSAGES);
  const { rows, hidden } = watchRows(props.etcd, query);
  if (rows.length === 0) return null;
  return (
    <div className={css["watches"]}>
      <table>
        <caption>{messages.watches}</caption>
        <Columns headings={[messages.keys, messages.events, messages.watcher]} />
        <tbody>
          {rows.map((watch) => (
            <WatchRow key={watch.id} watch={watch} {...props} />
          ))}
        </tbody>
      </table>
      {hidden === 0 ? null : <p className={css["note"]}>{messages.moreWatches(hidden)}</p>}
    </div>
  );
}

function WatchRow({ watch, axis, ...context }: Props & { readonly watch: WatchView }) {
  const { watch: messages } = useMessages(STORE_MESSAGES);
  const { client, member, target, state, why, delivered } = watch;
  // The trace does not say when a real program reads an event.
  const isExternal = context.etcd.programs?.has(client) === true;
  const received = isExternal ? Number.POSITIVE_INFINITY : watch.receivedRevision;
  const last = delivered.findLast(({ revision }) => revision <= received);
  const lastEvent = last && `${last.type.toUpperCase()} ${last.key}`;
  const isPrefix = target.endsWith("*");
  const start = axis.xOf(watch.firstRevision);
  return (
    <tr data-state={state}>
      <th scope="row">
        <span className={css["name"]} title={target}>
          {target === "*" ? null : <code>{isPrefix ? target.slice(0, -1) : target}</code>}{" "}
          {isPrefix ? <small>{target === "*" ? messages.all : messages.prefix}</small> : null}
        </span>
      </th>
      <td>
        <div className={css["track"]}>
          <span className={css["arrow"]} style={{ left: start }} />
          <Events {...{ delivered, axis, received }} />
        </div>
      </td>
      <td className={css["side"]}>
        <ClientCard
          {...context}
          client={client}
          lease={null}
          state={state === "cancelled" ? "ended" : "watching"}
          aside={state === "cancelled" ? messages.cancelled : member}
          title={why ?? (lastEvent && `${isExternal ? messages.sent : messages.received} ${lastEvent}`)}
        >
          <span>
            {last === undefined ? messages.nothing : `${last.type.toUpperCase()} ${relativeKey(last.key, target)}`}
          </span>
        </ClientCard>
      </td>
    </tr>
  );
}

/** The row already names the prefix, so the card has room for the rest of the key. */
function relativeKey(key: string, target: string): string {
  const prefix = target.slice(0, -1);
  return target.endsWith("/*") && key.startsWith(prefix) && key !== prefix ? key.slice(prefix.length) : key;
}

interface EventsProps {
  readonly delivered: WatchView["delivered"];
  readonly axis: RevisionAxis;
  /** The last revision that reached the client. */
  readonly received: number;
}

function Events({ delivered, axis, received }: EventsProps) {
  const messages = useMessages(STORE_MESSAGES);
  const revisions = revisionsOn(axis).filter((one) => delivered.some(({ revision }) => revision === one));
  return revisions.map((revision, i) => {
    const events = delivered.filter((event) => event.revision === revision);
    const room = axis.xOf(revisions[i + 1] ?? axis.last + 1) - axis.xOf(revision);
    const type = new Set(events.map((event) => event.type)).size > 1 ? "TXN" : (events[0]?.type ?? "").toUpperCase();
    const count = events.length > 1 ? ` ×${events.length}` : "";
    const list = events.map((event) => `${event.type.toUpperCase()} ${event.key}`).join(", ");
    const isPending = revision > received;
    const description = messages.written(list, revision) + (isPending ? `: ${messages.watch.undelivered}` : "");
    return (
      <span
        key={revision}
        role="img"
        aria-label={description}
        title={description}
        className={css["event"]}
        style={{ left: axis.xOf(revision) }}
        data-pending={isPending ? "" : undefined}
      >
        {room >= LONG_LABEL * axis.scale ? type + count : type.slice(0, 3)}
      </span>
    );
  });
}
