/** A request of an external client, and the patterns with which a trigger selects it. */
import type { ProcessId } from "../bus/command.ts";
import type { LockClaim } from "./state.ts";

export interface ClientCall {
  /** The client's slot. */
  readonly process: ProcessId;
  /** Tells apart the operating system processes that use the slot one after another. */
  readonly instance: number | undefined;
  /** The client's name. */
  readonly client: string;
  readonly connection: number;
  readonly call: number;
  /** Without its service. */
  readonly method: string;
  readonly key: string | null;
  /** The lease that the request names. */
  readonly lease: string | null;
  readonly lock: LockClaim["state"] | null;
}

/** A missing field matches every call. In `client` and `key`, `*` matches any text. */
export interface CallPattern {
  readonly client?: string;
  readonly lock?: LockClaim["state"];
  readonly method: string;
  readonly key?: string;
}

export function matchesCall(
  { client, lock, method, key }: CallPattern,
  call: Pick<ClientCall, keyof CallPattern>,
): boolean {
  return (
    method === call.method &&
    (lock === undefined || lock === call.lock) &&
    (client === undefined || matchesGlob(client, call.client)) &&
    (key === undefined || (call.key !== null && matchesGlob(key, call.key)))
  );
}

/** Takes the earliest match of each part, which needs no backtracking. */
function matchesGlob(pattern: string, text: string): boolean {
  const [first = "", ...rest] = pattern.split("*");
  const last = rest.pop();
  if (last === undefined) return text === first;
  if (!text.startsWith(first)) return false;
  let at = first.length;
  for (const part of rest) {
    const found = text.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return text.length - last.length >= at && text.endsWith(last);
}
