/** Computes the delta between two successive views of a lab. */
import type { LabView, QueuePlace } from "../../trace/lab-view.ts";
import type { HistoryChange, PartChange } from "../../trace/part.ts";

/** Views are immutable, so fields are compared by identity. The queue is rebuilt each time and is compared by value. */
export function changesOf(previous: LabView, view: LabView): PartChange<LabView> {
  const { clients, queue, believed, held, ...rest } = view;
  const histories = {
    ...(believed !== previous.believed && { believed: historyChange(previous.believed, believed) }),
    ...(held !== previous.held && { held: historyChange(previous.held, held) }),
  };
  const before = new Map(previous.clients.map((client) => [client.id, client]));
  const others = clients.filter((client) => before.get(client.id) !== client);
  const fields = Object.entries(rest).filter(([name, value]) => previous[name as keyof LabView] !== value);
  const isSameQueue =
    queue.length === previous.queue.length && queue.every((place, i) => isSamePlace(place, previous.queue[i]));
  return {
    fields: { ...Object.fromEntries(fields), ...(!isSameQueue && { queue }) },
    ...(others.length > 0 && { rows: { clients: others } }),
    histories,
  };
}

/** Each renewal changes the last hold. Sending all the others again would be most of an endless run's traffic. */
export function historyChange<Item>(before: readonly Item[], after: readonly Item[]): HistoryChange<Item> {
  const from = Math.max(0, before.indexOf(after[0] as Item));
  const firstChanged = after.findIndex((item, i) => item !== before[from + i]);
  const kept = firstChanged === -1 ? after.length : firstChanged;
  return { from, to: from + kept, added: after.slice(kept) };
}

function isSamePlace(a: QueuePlace, b: QueuePlace | undefined): boolean {
  return (
    b !== undefined &&
    a.identity === b.identity &&
    a.client === b.client &&
    a.order === b.order &&
    a.watches === b.watches &&
    a.remark === b.remark &&
    a.expiresAt === b.expiresAt &&
    a.renewedAt === b.renewedAt &&
    a.span === b.span
  );
}
