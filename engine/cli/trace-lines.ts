/** What the traces of Redis and ZooKeeper have in common: one JSON object a line, and the first says who answered. */

/** 8.8.0 of `redis 8.8.0`; undefined where none is named. */
export function releaseIn(server: unknown): string | undefined {
  return typeof server === "string" ? /\d+\.\d+\.\d+/.exec(server)?.[0] : undefined;
}
