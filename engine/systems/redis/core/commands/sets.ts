/**
 * Set commands. An all-integer set is returned in numeric order, like Redis's intset; other sets in insertion order.
 */
import { lower } from "../bytes.ts";
import { arg, command, type RedisCall, type RedisCommandSpec } from "../call.ts";
import { integer, toInt64 } from "../numbers.ts";
import { bulk, bulks, int, NIL, RedisCommandError, type RedisReply, SYNTAX } from "../reply.ts";
import { pickRandom } from "./hashes.ts";
import { scanWithin } from "./keys.ts";

const INTSET_MAX = 512;

function membersOf({ keys }: RedisCall, key: string): ReadonlySet<string> {
  return keys.readAs(key, "set")?.members ?? new Set();
}

function inOrder(members: Iterable<string>): string[] {
  const all = [...members];
  if (all.length > INTSET_MAX) return all;
  const numbers = all.map(toInt64);
  if (numbers.includes(null)) return all;
  return (numbers as bigint[]).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0)).map(String);
}

function sadd(call: RedisCall): RedisReply {
  const { keys, args } = call;
  const key = arg(call, 1);
  const set = keys.edit(key, "set").members;
  const before = set.size;
  for (const member of args.slice(2)) set.add(member);
  if (set.size > before) keys.onKeyChange("s", "sadd", key);
  return int(set.size - before);
}

function removeFrom({ keys }: RedisCall, key: string, members: readonly string[], event: string): number {
  if (keys.peekAs(key, "set") === null) return 0;
  const set = keys.edit(key, "set").members;
  const removed = members.filter((member) => set.delete(member)).length;
  if (removed > 0) {
    keys.onKeyChange("s", event, key);
    keys.dropIfEmpty(key);
  }
  return removed;
}

function smove(call: RedisCall): RedisReply {
  const { keys } = call;
  const [from, to, member] = [arg(call, 1), arg(call, 2), arg(call, 3)];
  keys.peek(from);
  keys.peek(to);
  const source = keys.peekAs(from, "set");
  if (source === null) return int(0);
  keys.peekAs(to, "set");
  if (!source.members.has(member)) return int(0);
  if (from === to) return int(1);
  removeFrom(call, from, [member], "srem");
  const target = keys.edit(to, "set").members;
  if (!target.has(member)) {
    target.add(member);
    keys.onKeyChange("s", "sadd", to);
  }
  return int(1);
}

function spop(call: RedisCall): RedisReply {
  const key = arg(call, 1);
  if (call.args.length > 3) throw new RedisCommandError(SYNTAX);
  const count = call.args.length === 3 ? integer(arg(call, 2), "ERR value is out of range, must be positive") : 1;
  if (count < 0) throw new RedisCommandError("ERR value is out of range, must be positive");
  const taken = pickRandom(call, inOrder(membersOf(call, key)), count);
  if (taken.length > 0) {
    removeFrom(call, key, taken, "spop");
    call.rewrite(["SREM", key, ...taken]);
  }
  return call.args.length === 3 ? bulks(taken) : bulk(taken[0]);
}

function srandmember(call: RedisCall): RedisReply {
  if (call.args.length > 3) throw new RedisCommandError(SYNTAX);
  const count = call.args.length === 3 ? integer(arg(call, 2)) : null;
  const all = inOrder(membersOf(call, arg(call, 1)));
  if (count !== null) return bulks(pickRandom(call, all, count));
  return all.length === 0 ? NIL : bulk(pickRandom(call, all, 1)[0]);
}

type Combine = (sets: readonly ReadonlySet<string>[]) => string[];

const intersection: Combine = ([first, ...rest]) =>
  [...(first ?? [])].filter((member) => rest.every((set) => set.has(member)));
const union: Combine = (sets) => [...new Set(sets.flatMap((set) => [...set]))];
const difference: Combine = ([first, ...rest]) =>
  [...(first ?? [])].filter((member) => rest.every((set) => !set.has(member)));

function combineHandler(combine: Combine) {
  return (call: RedisCall): RedisReply =>
    bulks(inOrder(combine(call.args.slice(1).map((key) => membersOf(call, key)))));
}

function storeHandler(combine: Combine, event: string) {
  return (call: RedisCall): RedisReply => {
    const { keys, args } = call;
    const key = arg(call, 1);
    const members = combine(args.slice(2).map((name) => membersOf(call, name)));
    if (members.length === 0) {
      if (keys.drop(key)) {
        keys.dirty += 1;
        keys.notify("g", "del", key);
      }
      return int(0);
    }
    keys.replace(key, { type: "set", epoch: -1, members: new Set(members) });
    keys.onKeyChange("s", event, key);
    return int(members.length);
  };
}

function sintercard(call: RedisCall): RedisReply {
  const { args } = call;
  const count = integer(arg(call, 1), "ERR numkeys should be greater than 0");
  if (count <= 0) throw new RedisCommandError("ERR numkeys should be greater than 0");
  if (count > args.length - 2) throw new RedisCommandError("ERR Number of keys can't be greater than number of args");
  let limit = 0;
  for (let i = 2 + count; i < args.length; i += 2) {
    if (lower(arg(call, i)) !== "limit" || args[i + 1] === undefined) throw new RedisCommandError(SYNTAX);
    limit = integer(arg(call, i + 1), "ERR LIMIT can't be negative");
    if (limit < 0) throw new RedisCommandError("ERR LIMIT can't be negative");
  }
  const size = intersection(args.slice(2, 2 + count).map((key) => membersOf(call, key))).length;
  return int(limit === 0 ? size : Math.min(limit, size));
}

export const setCommands: readonly RedisCommandSpec[] = [
  command("sadd", -3, "write", sadd),
  command("srem", -3, "write", (call) => int(removeFrom(call, arg(call, 1), call.args.slice(2), "srem"))),
  command("smove", 4, "write", smove),
  command("spop", -2, "write", spop),
  command("srandmember", -2, "", srandmember),
  command("smembers", 2, "", (call) => bulks(inOrder(membersOf(call, arg(call, 1))))),
  command("scard", 2, "", (call) => int(membersOf(call, arg(call, 1)).size)),
  command("sismember", 3, "", (call) => int(membersOf(call, arg(call, 1)).has(arg(call, 2)))),
  command("smismember", -3, "", (call) => {
    const set = membersOf(call, arg(call, 1));
    return { type: "array", items: call.args.slice(2).map((member) => int(set.has(member))) };
  }),
  command("sinter", -2, "", combineHandler(intersection)),
  command("sunion", -2, "", combineHandler(union)),
  command("sdiff", -2, "", combineHandler(difference)),
  command("sinterstore", -3, "write", storeHandler(intersection, "sinterstore")),
  command("sunionstore", -3, "write", storeHandler(union, "sunionstore")),
  command("sdiffstore", -3, "write", storeHandler(difference, "sdiffstore")),
  command("sintercard", -3, "", sintercard),
  command("sscan", -3, "", (call) =>
    scanWithin(
      call,
      inOrder(membersOf(call, arg(call, 1))).map((one) => [one]),
    ),
  ),
];
