/** The commands that a new user is offered: a first put, a watch on its key, and a put that fires that watch. */
import { type EtcdView, isTerminal } from "../../../../../engine/index.ts";

/** `invited`: a first command is typed already, and a second terminal is offered. */
export type Typing = "none" | "allowed" | "invited";

export const FIRST_COMMAND = "put greeting hello";

/** It needs no quotes in a shell, and fits a button. */
const PLAIN_KEY = /^[\w/][\w./-]{0,19}$/;

/** The key that the user has put last. */
export function offeredKey(etcd: EtcdView): string {
  const own = [...etcd.keys.values()].findLast(({ id, changes }) => {
    const last = changes.at(-1);
    return last?.type === "put" && last.lease === null && isTerminal(etcd, last.client) && PLAIN_KEY.test(id);
  });
  return own?.id ?? "greeting";
}

export const nextPut = (etcd: EtcdView, key: string): string => `put ${key} ${etcd.keys.has(key) ? "again" : "hello"}`;
