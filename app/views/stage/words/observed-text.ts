import type { Account } from "../../../../engine/index.ts";

/** What an observer has read. If that names clients, it is shown as their names. */
export function observedText({ clients }: Account, text: string): string {
  const named = clients.filter(({ id }) => text.split(/\W/).includes(id));
  return named.length === 0 ? text : named.map(({ name }) => name).join(", ");
}
