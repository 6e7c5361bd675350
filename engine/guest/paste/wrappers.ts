/**
 * A pasted module often reaches Redis through its project's own wrappers, such as `cache.setIfAbsent()`, whose code is
 * not pasted. Where the name and the calls show what a wrapper does, this file writes the source of a stand-in for it.
 */
import { type Node, nodeIn, nodesIn } from "../tree.ts";
import { type Unit, unitIn } from "./constants.ts";
import { unitOfTtl } from "./expiry.ts";
import { fitsClient, mayUseRedis } from "./stores.ts";
import { guess, isFollowedBy, type Subject } from "./subject.ts";
import { isFunction, nameOf, type Use } from "./uses.ts";

interface Wrapper {
  /** The object that has the method, or "" for a function. */
  readonly owner: string;
  readonly name: string;
  /** For messages, such as "cache.setIfAbsent()". */
  readonly title: string;
  readonly calls: readonly Node[];
  /** The arguments of the longest call. */
  readonly args: readonly Node[];
  readonly result: Use;
}

// The next four patterns match the result of `commandOf`.
/** `setNx`, `setIfAbsent`, `setIfNotExistsWithTtl` */
const SET_IF_ABSENT = /^set(ex|px|with)?(nx|if(not(exists?|present)|absent))(with)?(ex|px|ttl|expir[a-z]+|ms)?$/;
/** `set`, `setWithTtl`, `setWithExpiry` */
const SET = /^set(with(ttl|expir[a-z]+))?$/;
/** `eval`, `runScript`, `executeLua` */
const EVAL = /^(eval|(eval|run|exec|execute)(lua|script|luascript))$/;
/** `compareAndDelete`, `delIfEquals`, `deleteIfOwner` */
const DELETE_IF_EQUAL = /^(compareanddel(ete)?|del(ete)?if(value)?(equals?|match(es)?|value|owner))$/;

/** `redisService`, `CacheAdapter` */
const WRAPPER_NAME = /(Service|Provider|Adapter|Repository|Manager|Helper|Utils?|Wrapper|Store|Port)\b/;
/** The annotation in `redis: RedisService`. */
const WRAPPER_TYPE = new RegExp(`: \\w*${WRAPPER_NAME.source}`);
/** `withRedis`, `useClient`, `safeRedisConnection` */
const LENDER = /^(with|use|safe)(redis(client|connection)?|client)$/i;
/** `"NX"` for ioredis, and `NX: true` for node-redis. */
const NX_OPTION = /["']NX["']|\bNX:/i;
/** `lockTtl`, `seconds`, `expiresIn` */
const TTL_ARGUMENT = /ttl|seconds|expir/i;
/** `ttl`, `ttlMs`, `expiresIn` */
const TTL_OPTION = /^(ttl|expir)\w*$/;
/** `nx`, `ifNotExists` */
const EXCLUSIVE_OPTION = /^(nx|ifNotExists)$/i;
/** The parts of a name that do not identify the command, as in `kvSet`, `redis_set`, `setKeyAsync` and `getValue`. */
const FILLER = /^kv|redis|cache|_|key|async$|(?<=^[gs]et)value/g;

const EXPIRY = { s: "EX", ms: "PX" };
const COMPARE_AND_DELETE = `"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"`;

/** `redisSetNx`, `set_nx` and `setKeyNX` all become "setnx". */
const commandOf = (name: string): string => name.toLowerCase().replaceAll(FILLER, "");

export const isWrapperCommand = (name: string): boolean =>
  [SET_IF_ABSENT, SET, EVAL, DELETE_IF_EQUAL].some((pattern) => pattern.test(commandOf(name)));

function setText({ client }: Subject, isExclusive: boolean, unit?: Unit): string {
  const isPositional = client === "ioredis";
  const options = [
    ...(unit === undefined ? [] : [isPositional ? `"${EXPIRY[unit]}", ttl` : `${EXPIRY[unit]}: ttl`]),
    ...(isExclusive ? [isPositional ? '"NX"' : "NX: true"] : []),
  ].join(", ");
  if (isPositional) return `redis.set(key, value, ${options})`;
  return `redis.set(key, String(value), { ${client === "redis" ? options : options.toLowerCase()} })`;
}

function evalText({ client }: Subject, script: string, keys: string, args: string): string {
  if (client === "ioredis") return `redis.eval(${script}, ${keys}.length, ...${keys}, ...${args})`;
  if (client === "redis") return `redis.eval(${script}, { keys: ${keys}, arguments: ${args}.map(String) })`;
  return `redis.eval(${script}, ${keys}, ${args})`;
}

/** A wrapper reports success in the form with which the module compares its result. */
function outcomeText(call: string, { comparedWith }: Use): string {
  if (comparedWith.has("OK") || comparedWith.has(null)) return call;
  return `${call}.then(Boolean)${comparedWith.has(1) || comparedWith.has(0) ? ".then(Number)" : ""}`;
}

/** Neither the object's name nor its type says that it is a wrapper. */
const mayBeClient = (subject: Subject, { owner }: Wrapper): boolean =>
  owner !== "" && !WRAPPER_NAME.test(owner) && !isFollowedBy(subject, owner, WRAPPER_TYPE);

/**
 * `redis.delete(key)` beside a `SET NX` may be a wrong call of a real client. A stand-in would hide that mistake, so
 * the draft asks.
 */
function doubtWrapper(subject: Subject, wrapper: Wrapper): void {
  if (mayBeClient(subject, wrapper) && NX_OPTION.test(subject.source))
    subject.open.add(`Is ${wrapper.title} your own wrapper? The client itself does not accept this call.`);
}

/** The calls do not show how a wrapper serializes an object, so a stand-in accepts only scalars. */
const isScalar = ({ uses }: Subject, argument: Node): boolean =>
  uses.originsOf(argument).every(({ type }) => type !== "ObjectExpression" && type !== "SpreadElement");

/** `setNxPx` takes milliseconds, and `setNxEx` and `setExNx` take seconds. */
function unitOfSetter(name: string): Unit | undefined {
  if (/px/i.test(name)) return "ms";
  return /ex(nx)?$/i.test(name) ? "s" : unitIn(name);
}

/** A call such as `setNx(key, value)`, `set(key, value, ttl)` or `set(key, ttl, value)`. */
function setFor(subject: Subject, wrapper: Wrapper, isExclusive: boolean): string | undefined {
  const { open } = subject;
  const { name, title, calls, args } = wrapper;
  if (args[2]?.type === "ObjectExpression") return setWithOptionsFor(subject, wrapper);
  const isTtlSecond = TTL_ARGUMENT.test(nameOf(args[1])) && !TTL_ARGUMENT.test(nameOf(args[2]));
  const isSetNxWithoutTtl = isExclusive && args.length === 2 && !isTtlSecond;
  if (args.length !== 3 && !isSetNxWithoutTtl) return undefined;
  const hasShorterCall = calls.some((one) => nodesIn(one, "arguments").length < args.length);
  if (hasShorterCall || !args.every((one) => isScalar(subject, one))) return undefined;
  const ttls = calls.flatMap((one) => nodesIn(one, "arguments")[isTtlSecond ? 1 : 2] ?? []);
  const hasFlagForTtl = ttls.some(({ value }) => typeof value === "string" || typeof value === "boolean");
  if (hasFlagForTtl) return undefined;
  const unit = ttls.length === 0 ? undefined : unitOfTtl(subject, title, ttls, unitOfSetter(name));
  const isNodeRedisName = ["set", "setNX", "SETNX"].includes(name);
  if (unit === undefined) open.add(`Does ${title} set no TTL of its own?`);
  else if (isNodeRedisName && mayBeClient(subject, wrapper))
    open.add(`Is ${title} your own wrapper? The method of node-redis ignores a TTL in this position.`);
  else if (!isExclusive && wrapper.result.isRead) open.add(`Does ${title} overwrite an existing key?`);
  const flags = `${isExclusive ? " NX" : ""}${unit === undefined ? "" : ` ${EXPIRY[unit]}`}`;
  return guess(
    subject,
    `(key, ${isTtlSecond ? "ttl, value" : "value, ttl"}) => ${outcomeText(setText(subject, isExclusive, unit), wrapper.result)}`,
    `${title} sends a single SET${flags}, and passes errors on.`,
  );
}

/** A call such as `set(key, value, { ttl, nx: true })`. */
function setWithOptionsFor(subject: Subject, wrapper: Wrapper): string | undefined {
  const { title, calls, args, result } = wrapper;
  const options = nodesIn(args[2], "properties");
  const ttl = options.find((one) => TTL_OPTION.test(nameOf(one)));
  const isExclusive = options.some(
    (one) => EXCLUSIVE_OPTION.test(nameOf(one)) && nodeIn(one, "value")?.["value"] === true,
  );
  const isClear = calls.length === 1 && options.length === 2 && isExclusive && !mayBeClient(subject, wrapper);
  if (ttl === undefined || !isClear || !args.slice(0, 2).every((one) => isScalar(subject, one))) return undefined;
  const unit = unitOfTtl(subject, title, nodesIn(ttl, "value"), unitIn(nameOf(ttl)));
  return guess(
    subject,
    `(key, value, { ${nameOf(ttl)}: ttl }) => ${outcomeText(setText(subject, true, unit), result)}`,
    `${title} sends a single SET NX ${EXPIRY[unit]}, and passes errors on.`,
  );
}

/** A function such as `withRedis((client) => …, fallback)`. */
function lenderFor(subject: Subject, { title, calls, args }: Wrapper): string | undefined {
  const at = args.findIndex(isFunction);
  if (at < 0 || at > 1) return undefined;
  const parameters = at === 0 ? "use" : "label, use";
  const fallbacks = calls.flatMap((one) => nodesIn(one, "arguments").slice(at + 1));
  if (fallbacks.length === 0)
    return guess(subject, `async (${parameters}) => use(redis)`, `${title} lends the client, and passes errors on.`);
  // A fallback that is not falsy may grant the lock, so the verdict depends on when the wrapper returns it.
  const isFalsy = (node: Node): boolean => !node["value"] && (node.type === "Literal" || nameOf(node) === "undefined");
  if (!fallbacks.every(isFalsy))
    subject.open.add(`Does ${title} use its last argument as a fallback after every error?`);
  return guess(
    subject,
    `(${parameters}, fallback) => Promise.resolve(use(redis)).catch(typeof fallback === "function" ? fallback : () => fallback)`,
    `${title} lends the client, and returns its fallback after an error.`,
  );
}

function commandFor(subject: Subject, wrapper: Wrapper): string | undefined {
  const { name, title, calls, args, result } = wrapper;
  const written = commandOf(name);
  const command = written === "delete" || written === "remove" ? "del" : written;
  // If the module reads fields of a reply, the wrapper parses replies in a way that the calls do not show.
  const hasFields = [...result.parts.values()].some((one) => one.calls.length === 0);
  if (command === "get" && hasFields) return undefined;
  const method = [name, command].find((one) => calls.every((call) => fitsClient(subject.client, one, call)));
  const isRenamedSetNx = method !== name && SET_IF_ABSENT.test(command);
  if (method !== undefined && !isRenamedSetNx) {
    const isSetWithoutTtl = (command === "set" || command === "setnx") && args.length === 2;
    if (isSetWithoutTtl) subject.open.add(`Does ${title} set no TTL of its own?`);
    if (method !== name) doubtWrapper(subject, wrapper);
    const isFlag = result.comparedWith.has(true) || result.comparedWith.has(false);
    const text = `(...args) => redis.${method}(...args)${isFlag ? ".then(Boolean)" : ""}`;
    return guess(subject, text, `${title} is the client's ${method}().`);
  }
  if (SET_IF_ABSENT.test(command) || SET.test(command)) return setFor(subject, wrapper, !SET.test(command));
  if (EVAL.test(command) && args.length <= 3 && args[1]?.type === "ArrayExpression") {
    doubtWrapper(subject, wrapper);
    return guess(
      subject,
      `(script, keys, args = []) => ${evalText(subject, "script", "keys", "[args].flat()")}`,
      `${title} sends EVAL with a script, its keys and its arguments.`,
    );
  }
  if (!DELETE_IF_EQUAL.test(command) || args.length !== 2) return undefined;
  // The verdict depends on whether the release is atomic, so the draft must ask instead of guessing.
  subject.open.add(`Does ${title} compare and delete in one Lua script?`);
  return `(key, value) => ${outcomeText(evalText(subject, COMPARE_AND_DELETE, "[key]", "[value]"), result)}`;
}

/** @param owner the name of the object, if `name` is its method */
export function wrapperFor(subject: Subject, name: string, use: Use, owner = ""): string | undefined {
  const { calls } = use;
  if (!calls.some((one) => nodeIn(one, "arguments")) || !mayUseRedis(subject.source)) return undefined;
  const [args = []] = calls.map((one) => nodesIn(one, "arguments")).sort((a, b) => b.length - a.length);
  const title = `${owner === "" ? "" : `${owner}.`}${name}()`;
  const wrapper: Wrapper = { owner, name, title, calls, args, result: use.part("()") };
  if (LENDER.test(name)) return lenderFor(subject, wrapper);
  const command = commandFor(subject, wrapper);
  return command && `standIn(${command})`;
}
