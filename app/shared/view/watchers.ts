import { clientName, watchCovers } from "../../../engine/index.ts";
import type { Mirror } from "./mirror.ts";

/** The letters of the lab's clients that have a watch on one of etcd's keys. */
export function watcherNames({ etcd }: Mirror, key: string): string[] {
  const watches = [...(etcd?.watches.values() ?? [])].filter(
    ({ state, target }) => state !== "cancelled" && watchCovers(target, key),
  );
  return [...new Set(watches.map(({ client }) => clientName(client)))].sort();
}
