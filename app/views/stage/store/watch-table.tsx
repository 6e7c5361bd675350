/** A row for each watch. Each event stands under the revision that caused it, and the arrow ends at the watcher. */
import { useMessages } from "../../../i18n/store.ts";
import { extent, revisionsOn } from "./axis.ts";
import { SideCard } from "./card.tsx";
import { Columns } from "./columns.tsx";
import { GRID_MESSAGES } from "./messages.ts";
import type { CardModel, RevisionAxis, StoreActions, StoreModel, WatchRow } from "./model.ts";
import css from "./store.module.css";

interface Props {
  readonly model: StoreModel;
  readonly onCard: StoreActions["onCard"];
}

export function WatchTable({ model, onCard }: Props) {
  const { axis, watches } = model;
  const messages = useMessages(GRID_MESSAGES);
  return (
    <table>
      {watches.length > 0 ? <caption>{messages.watches}</caption> : null}
      <Columns headings={[messages.keys, messages.events, messages.watcher]} />
      <tbody>
        {watches.map((watch) => (
          <tr key={watch.id} data-state={watch.isCancelled ? "cancelled" : undefined}>
            <th scope="row">
              <Target target={watch.target} />
            </th>
            <td>
              <div className={css["track"]}>
                {watch.firstRevision === null ? null : (
                  <span className={css["arrow"]} style={{ left: extent(axis, watch.firstRevision).left }} />
                )}
                <Events watch={watch} axis={axis} />
              </div>
            </td>
            <td className={css["side"]}>
              {watch.card && (
                <SideCard card={watch.card} onCard={hasLeaseCard(model, watch.card) ? undefined : onCard} />
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Target({ target }: Pick<WatchRow, "target">) {
  const messages = useMessages(GRID_MESSAGES);
  const isPrefix = target.endsWith("*");
  return (
    <span className={css["name"]} title={target}>
      {target === "*" ? null : (
        <code>
          <bdi dir="ltr">{isPrefix ? target.slice(0, -1) : target}</bdi>
        </code>
      )}{" "}
      {isPrefix ? <small>{target === "*" ? messages.allKeys : messages.prefix}</small> : null}
    </span>
  );
}

function Events({ watch, axis }: { readonly watch: WatchRow; readonly axis: RevisionAxis }) {
  const messages = useMessages(GRID_MESSAGES);
  const revisions = revisionsOn(axis).filter((one) => watch.events.some(({ revision }) => revision === one));
  return revisions.map((revision, i) => {
    const events = watch.events.filter((event) => event.revision === revision);
    const type = new Set(events.map((event) => event.type)).size > 1 ? "TXN" : (events[0]?.type ?? "").toUpperCase();
    const list = events.map((event) => `${event.type.toUpperCase()} ${event.key}`).join(", ");
    const isPending = revision > watch.receivedRevision;
    const description = messages.written(list, revision) + (isPending ? `: ${messages.undelivered}` : "");
    return (
      <span key={revision} className={css["event"]} style={extent(axis, revision, revisions[i + 1] ?? axis.last + 1)}>
        <span role="img" aria-label={description} title={description} data-pending={isPending ? "" : undefined}>
          {type.slice(0, 3)}
          <span>{type.slice(3) + (events.length > 1 ? ` ×${events.length}` : "")}</span>
        </span>
      </span>
    );
  });
}

/** A client needs only one button for its menu, and that of its lease has more in it. */
const hasLeaseCard = ({ groups }: StoreModel, { client }: CardModel): boolean =>
  client !== null && groups.some(({ side }) => typeof side !== "string" && side.client === client);
