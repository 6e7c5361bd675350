/** Writes the trigger that fires at one call of one client, such as "when alice calls Txn on /lock for the 2nd time". */

export interface CallSelector {
  /** `Call.client`, or `*` for any client. */
  readonly client: string;
  /** With `*` as the client, only the calls of a holder or of a waiter count. */
  readonly lock?: "holds" | "waits" | undefined;
  readonly method: string;
  /** `*` matches any text. Default: any key, or none. */
  readonly key?: string | null | undefined;
  /** Counts the calls that match, from 1. */
  readonly nth: number;
}

const ROLES = { any: "a client", holds: "the holder", waits: "a waiter" } as const;
/** Without quotes, these would be read as part of a phrase such as "a client" or "the holder". */
const KEYWORDS = /^(?:an?|the|any|client|someone|somebody|anyone|holder|waiter|key|lock)$/i;
const PLAIN = /^[\w/*](?:[\w/*.-]*[\w/*])?$/;
/** A fault line cannot contain these, even in quotes. */
const UNWRITABLE = /[\n\r\u2028\u2029\u200b-\u200d\u2060\ufeff]/gu;

/** @param afterMs how long after the call the trigger fires */
export function callTrigger({ client, lock, method, key, nth }: CallSelector, afterMs = 0): string {
  const on = key === undefined || key === null ? "" : ` on ${quoted(key)}`;
  const caller = client === "*" ? ROLES[lock ?? "any"] : quoted(client);
  return `${afterMs > 0 ? `${afterMs}ms after` : "when"} ${caller} calls ${method}${on}${nth === 1 ? "" : ` for the ${ordinal(nth)} time`}`;
}

/** Prefers single quotes, because a fault line is usually in double quotes on a command line. */
function quoted(given: string): string {
  const text = given.replace(UNWRITABLE, "*");
  if (PLAIN.test(text) && !KEYWORDS.test(text)) return text;
  if (!/['’]/.test(text)) return `'${text}'`;
  return `"${text.replaceAll('"', "*")}"`;
}

function ordinal(n: number): string {
  const isTeen = Math.floor(n / 10) % 10 === 1;
  return `${n}${(isTeen ? undefined : ["th", "st", "nd", "rd"][n % 10]) ?? "th"}`;
}
