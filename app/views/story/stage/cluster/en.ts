/** English strings for stories without lock clients: requests, partitions and etcd's store. */
export const CLUSTER_EN = {
  write: (value: string) => `write “${value}”`,
  read: "read",
  outcomes: { pending: "waiting…", done: "OK", refused: "refused", unknown: "no answer" },
  stale: "stale",
  noValue: "no value",
  console: "Console",
  way: { proposed: "in its log", durable: "on its disk", applied: "in its store" },
  deleted: "deleted",
  watcher: "watch",
};
