/** The shared last step of the commands that store a sorted set. */
import type { RedisCall } from "../call.ts";
import { int, type RedisReply } from "../reply.ts";

/** Replaces the key with the given members, or deletes it if there are none. */
export function store(
  { keys }: RedisCall,
  key: string,
  found: readonly (readonly [member: string, score: number])[],
  event: string,
): RedisReply {
  if (found.length === 0) {
    if (keys.drop(key)) {
      keys.dirty += 1;
      keys.notify("g", "del", key);
    }
    return int(0);
  }
  keys.replace(key, { type: "zset", epoch: -1, scores: new Map(found) });
  keys.onKeyChange("z", event, key);
  return int(found.length);
}
