/** The format of Redis traces and their replies (docs/internals/recordings.md). */
import { Buffer } from "node:buffer";
import type { Push } from "../../../engine/systems/redis/core/protocol.ts";
import type { RedisReply } from "../../../engine/systems/redis/core/reply.ts";

type WantedReply = RedisReply | { readonly type: "int"; readonly between: readonly [low: number, high: number] };

export type RedisLine = { readonly i: number } & (
  | { readonly op: "case"; readonly server?: string; readonly conf?: readonly string[] }
  | { readonly op: "open"; readonly conn: string; readonly node?: string }
  | { readonly op: "cmd"; readonly conn: string; readonly args: readonly string[]; readonly reply: WantedReply }
  | { readonly op: "send"; readonly conn: string; readonly args: readonly string[] }
  | { readonly op: "replies"; readonly conn: string; readonly replies: readonly RedisReply[] }
  | { readonly op: "sleep"; readonly ms: number }
  | { readonly op: "push"; readonly conn: string; readonly message: Push }
  | { readonly op: "nopush"; readonly conn: string }
  | { readonly op: "close"; readonly conn: string }
  | { readonly op: "node"; readonly node: string; readonly replicaof: string }
  | { readonly op: "sentinel"; readonly downAfterMs: number }
  | { readonly op: "settle" }
  | { readonly op: "primary"; readonly node: string }
  | { readonly op: "cut"; readonly node: string; readonly from: string }
  | { readonly op: "kill"; readonly node: string }
  | { readonly op: "restart"; readonly node: string }
  | { readonly op: "note"; readonly text: string }
);

/** The sentinel's name as a node, which `kill` and `restart` take. */
export const SENTINEL = "sentinel";
export const SERVICE = "mymaster";
export const ASK_FOR_PRIMARY: readonly string[] = ["SENTINEL", "get-master-addr-by-name", SERVICE];

/** The port in the reply to `ASK_FOR_PRIMARY`. */
export function portIn(reply: RedisReply | null): number | null {
  const port = reply?.type === "array" ? reply.items[1] : null;
  return port?.type === "bulk" ? Number(port.value) : null;
}

/**
 * Whether the primary runs and acts as one, and all other running servers are its connected replicas.
 *
 * @param roles each running server's reply to ROLE, by its port
 */
export function isSettled(primary: number | null, roles: ReadonlyMap<number, RedisReply | null>): boolean {
  if (primary === null || !roles.has(primary)) return false;
  return [...roles].every(([port, role]) => {
    const [name, , follows, link] = role?.type === "array" ? role.items.map((one) => "value" in one && one.value) : [];
    return port === primary ? name === "master" : follows === primary && link === "connected";
  });
}

export function toBytes(text: string): string {
  return Buffer.from(text, "utf8").toString("latin1");
}

function toText(bytes: string): string {
  return Buffer.from(bytes, "latin1").toString("utf8");
}

/** Decodes the reply's bytes as text, as the recorder does. */
export function readable(reply: RedisReply): RedisReply {
  if (reply.type === "array") return { ...reply, items: reply.items.map(readable) };
  return "value" in reply && typeof reply.value === "string"
    ? ({ ...reply, value: toText(reply.value) } as RedisReply)
    : reply;
}

export function matches(wanted: WantedReply, got: RedisReply): boolean {
  if (wanted.type !== got.type) return false;
  if ("between" in wanted)
    return got.type === "int" && got.value >= wanted.between[0] && got.value <= wanted.between[1];
  if (wanted.type === "array" && got.type === "array")
    return (
      wanted.items.length === got.items.length &&
      wanted.items.every((item, i) => matches(item, got.items[i] as RedisReply))
    );
  return !("value" in wanted) || ("value" in got && wanted.value === got.value);
}

/** Decodes the bytes as text. Keys that are invalidated together have no meaningful order. */
export function readablePush(push: Push): Push {
  return push.map((word) => (typeof word === "string" ? toText(word) : (word?.map(toText).sort() ?? null)));
}

/**
 * Expands the argument `$id:S` to the CLIENT ID of connection S, because releases start counting at different numbers.
 */
export class ClientIds {
  readonly #ids = new Map<string, string>();

  expand(args: readonly string[]): readonly string[] {
    return args.map((word) => this.#ids.get(word) ?? word);
  }

  noteReply(conn: string, args: readonly string[], reply: RedisReply | null): void {
    if (reply?.type === "int" && args.join(" ") === "CLIENT ID") this.#ids.set(`$id:${conn}`, String(reply.value));
  }
}
