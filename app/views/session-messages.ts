/** Labels for database sessions, in the sandbox and on a story's stage. */
import { clientName, type SessionView } from "../../engine/index.ts";
import { defineMessages } from "../i18n/messages.ts";

const EN = {
  title: "Server sessions",
  session: (id: number) => `session ${id}`,
  free: "in the pool",
  orphaned: "its client is gone",
  terminal: "a terminal",
  lent: (who: string) => `lent to ${who}`,
  own: (who: string) => `used by ${who}`,
  holds: (who: readonly string[]) => `locked for ${who.join(who.length > 2 ? ", " : " and ")}`,
  waits: "waits for the lock",
};

const ZH: typeof EN = {
  title: "服务器上的会话",
  session: (id) => `会话 ${id}`,
  free: "在池中",
  orphaned: "客户端已离开",
  terminal: "终端",
  lent: (who) => `借给 ${who}`,
  own: (who) => `${who} 在用`,
  holds: (who) => `替 ${who.join("、")} 持锁`,
  waits: "在等锁",
};

export const SESSION_MESSAGES = defineMessages({ en: EN, zh: ZH });

export function describeSession(strings: typeof EN, { client, isPooled, takenBy, waits }: SessionView) {
  const nameOf = (id: string | null): string => (id?.startsWith("c") ? clientName(id) : strings.terminal);
  const whose =
    client === null ? strings[isPooled ? "free" : "orphaned"] : strings[isPooled ? "lent" : "own"](nameOf(client));
  if (takenBy.length > 0) return { whose, lock: strings.holds([...new Set(takenBy.map(nameOf))]) };
  return { whose, lock: waits ? strings.waits : "" };
}
