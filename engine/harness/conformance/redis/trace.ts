/** The format of Redis traces and their replies (docs/internals/recordings.md). */
import { Buffer } from "node:buffer";
import type { Push } from "../../../systems/redis/core/protocol.ts";
import type { RedisReply } from "../../../systems/redis/core/reply.ts";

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
  | { readonly op: "cut"; readonly node: string; readonly from: string }
  | { readonly op: "kill"; readonly node: string }
  | { readonly op: "restart"; readonly node: string }
  | { readonly op: "note"; readonly text: string }
);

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
