/** ZUNION, ZINTER, ZDIFF and their variants. Members of a plain set count with a score of 1. */
import { lower } from "../bytes.ts";
import { arg, command, type RedisCall, type RedisCommandSpec } from "../call.ts";
import { double, integer } from "../numbers.ts";
import { int, RedisCommandError, type RedisReply, SYNTAX, WRONG_TYPE } from "../reply.ts";
import { answer, sortByScore, type ScoredMember } from "./sorted-sets.ts";
import { store } from "./store.ts";

type Scores = ReadonlyMap<string, number>;
type Kind = "union" | "inter" | "diff";

interface CombineOptions {
  readonly sources: readonly Scores[];
  readonly weights: readonly number[];
  readonly aggregate: (a: number, b: number) => number;
  readonly withScores: boolean;
}

/** Adds two scores. Opposite infinities sum to 0 instead of NaN. */
const sum = (a: number, b: number): number => (Number.isNaN(a + b) ? 0 : a + b);
const AGGREGATES: Readonly<Record<string, CombineOptions["aggregate"]>> = { sum, min: Math.min, max: Math.max };

const withUnitScores = (members: Iterable<string>): Scores => new Map([...members].map((member) => [member, 1]));

function sourceOf({ keys }: RedisCall, key: string): Scores {
  const value = keys.read(key);
  if (value === null) return new Map();
  if (value.type === "zset") return value.scores;
  if (value.type === "set") return withUnitScores(value.members);
  throw new RedisCommandError(WRONG_TYPE);
}

/** Parses `numkeys key … [WEIGHTS …] [AGGREGATE …] [WITHSCORES]`, where `numkeys` is argument `at`. */
function parseCombineOptions(call: RedisCall, at: number, kind: Kind, isStored: boolean): CombineOptions {
  const { args } = call;
  const name = lower(arg(call, 0));
  const count = integer(arg(call, at));
  if (count < 1) throw new RedisCommandError(`ERR at least 1 input key is needed for '${name}' command`);
  if (count > args.length - at - 1) throw new RedisCommandError(SYNTAX);
  const sources = args.slice(at + 1, at + 1 + count).map((key) => sourceOf(call, key));
  let weights = sources.map(() => 1);
  let aggregate: CombineOptions["aggregate"] = sum;
  let withScores = false;
  let counts = false;
  for (let i = at + 1 + count; i < args.length; i += 1) {
    const word = lower(arg(call, i));
    const left = args.length - i;
    if (kind !== "diff" && word === "weights" && left >= count + 1) {
      weights = args.slice(i + 1, i + 1 + count).map((text) => double(text, "ERR weight value is not a float"));
      i += count;
    } else if (kind !== "diff" && word === "aggregate" && left >= 2) {
      counts = call.keys.rules.aggregateCount && lower(arg(call, i + 1)) === "count";
      const chosen = counts ? sum : AGGREGATES[lower(arg(call, i + 1))];
      if (chosen === undefined) throw new RedisCommandError(SYNTAX);
      aggregate = chosen;
      i += 1;
    } else if (!isStored && word === "withscores") withScores = true;
    else throw new RedisCommandError(SYNTAX);
  }
  return {
    sources: counts ? sources.map((source) => withUnitScores(source.keys())) : sources,
    weights,
    aggregate,
    withScores,
  };
}

const weighted = (score: number, weight: number): number => (Number.isNaN(score * weight) ? 0 : score * weight);

function combineScores(kind: Kind, { sources, weights, aggregate }: CombineOptions): ScoredMember[] {
  const [first, ...rest] = sources;
  if (first === undefined) return [];
  if (kind === "diff") return [...first].filter(([member]) => rest.every((other) => !other.has(member)));
  const result = new Map<string, number>();
  for (const [i, source] of sources.entries())
    for (const [member, score] of source) {
      if (kind === "inter" && !sources.every((other) => other.has(member))) continue;
      const own = weighted(score, weights[i] ?? 1);
      const before = result.get(member);
      result.set(member, before === undefined ? own : aggregate(before, own));
    }
  return [...result];
}

function combineHandler(kind: Kind) {
  return (call: RedisCall): RedisReply => {
    const wanted = parseCombineOptions(call, 1, kind, false);
    return answer(call, sortByScore(combineScores(kind, wanted)), wanted.withScores);
  };
}

function storeHandler(kind: Kind) {
  return (call: RedisCall): RedisReply =>
    store(call, arg(call, 1), combineScores(kind, parseCombineOptions(call, 2, kind, true)), `z${kind}store`);
}

function intercard(call: RedisCall): RedisReply {
  const { args } = call;
  const count = integer(arg(call, 1));
  if (count <= 0) throw new RedisCommandError("ERR at least 1 input key is needed for 'zintercard' command");
  if (count > args.length - 2) throw new RedisCommandError(SYNTAX);
  const sources = args.slice(2, 2 + count).map((key) => sourceOf(call, key));
  let limit = 0;
  for (let i = 2 + count; i < args.length; i += 2) {
    if (lower(arg(call, i)) !== "limit" || args[i + 1] === undefined) throw new RedisCommandError(SYNTAX);
    limit = integer(arg(call, i + 1), "ERR LIMIT can't be negative");
    if (limit < 0) throw new RedisCommandError("ERR LIMIT can't be negative");
  }
  const size = combineScores("inter", { sources, weights: [], aggregate: sum, withScores: false }).length;
  return int(limit === 0 ? size : Math.min(limit, size));
}

export const sortedSetAlgebra: readonly RedisCommandSpec[] = [
  command("zunion", -3, "", combineHandler("union")),
  command("zinter", -3, "", combineHandler("inter")),
  command("zdiff", -3, "", combineHandler("diff")),
  command("zunionstore", -4, "write", storeHandler("union")),
  command("zinterstore", -4, "write", storeHandler("inter")),
  command("zdiffstore", -4, "write", storeHandler("diff")),
  command("zintercard", -3, "", intercard),
];
