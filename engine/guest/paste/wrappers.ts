/** Stand-ins for the functions with which a project wraps its Redis client, where the call shows their meaning. */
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
  readonly title: string;
  readonly calls: readonly Node[];
  /** The arguments of the longest call. */
  readonly args: readonly Node[];
  readonly result: Use;
}

const SET_IF_ABSENT = /^set(ex|px|with)?(nx|if(not(exists?|present)|absent))(with)?(ex|px|ttl|expir[a-z]+|ms)?$/;
const SET = /^set(with(ttl|expir[a-z]+))?$/;
const EVAL = /^(eval|(eval|run|exec|execute)(lua|script|luascript))$/;
const DELETE_IF_EQUAL = /^(compareanddel(ete)?|del(ete)?if(value)?(equals?|match(es)?|value|owner))$/;
const EXPIRY = { s: "EX", ms: "PX" };
const WRAPPER_NAME = /(Service|Provider|Adapter|Repository|Manager|Helper|Utils?|Wrapper|Store|Port)\b/;
const LENDER = /^(with|use|safe)(redis(client|connection)?|client)$/i;
const COMPARE_AND_DELETE = `"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"`;

/** `redisSetNx`, `set_nx` and `setKeyNX` all become "setnx". */
const commandOf = (name: string): string =>
  name.toLowerCase().replaceAll(/^kv|redis|cache|_|key|async$|(?<=^[gs]et)value/g, "");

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
  owner !== "" &&
  !WRAPPER_NAME.test(owner) &&
  !isFollowedBy(subject, owner, new RegExp(`: \\w*${WRAPPER_NAME.source}`));

/** A stand-in must not repair a wrong call of a real client, such as `redis.delete(key)` beside its `SET NX`. */
function doubtWrapper(subject: Subject, wrapper: Wrapper): void {
  if (mayBeClient(subject, wrapper) && /["']NX["']|\bNX:/i.test(subject.source))
    subject.open.add(`Is ${wrapper.title} your own wrapper? The client itself does not accept this call.`);
}

/** A wrapper serializes an object in a way of its own. */
const isScalar = ({ uses }: Subject, argument: Node): boolean =>
  uses.originsOf(argument).every(({ type }) => type !== "ObjectExpression" && type !== "SpreadElement");

function setFor(subject: Subject, wrapper: Wrapper, isExclusive: boolean): string | undefined {
  const { open } = subject;
  const { name, title, calls, args } = wrapper;
  const isTtlSecond = /ttl|seconds|expir/i.test(nameOf(args[1])) && !/ttl|seconds|expir/i.test(nameOf(args[2]));
  if (args[2]?.type === "ObjectExpression") return setWithOptionsFor(subject, wrapper);
  if (args.length !== 3 && !(isExclusive && args.length === 2 && !isTtlSecond)) return undefined;
  if (
    !args.every((one) => isScalar(subject, one)) ||
    calls.some((one) => nodesIn(one, "arguments").length < args.length)
  )
    return undefined;
  const ttls = calls.flatMap((one) => nodesIn(one, "arguments")[isTtlSecond ? 1 : 2] ?? []);
  if (ttls.some((one) => /string|boolean/.test(typeof one["value"]))) return undefined;
  const named = /px/i.test(name) ? "ms" : /ex(nx)?$/i.test(name) ? "s" : unitIn(name);
  const unit = ttls.length === 0 ? undefined : unitOfTtl(subject, title, ttls, named);
  if (unit === undefined) open.add(`Does ${title} set no TTL of its own?`);
  else if (/^(set|setNX|SETNX)$/.test(name) && mayBeClient(subject, wrapper))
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
  const ttl = options.find((one) => /^(ttl|expir)\w*$/.test(nameOf(one)));
  const isExclusive = options.some(
    (one) => /^(nx|ifNotExists)$/i.test(nameOf(one)) && nodeIn(one, "value")?.["value"] === true,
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
  // Such a fallback may grant the lock, so it matters when the wrapper uses it.
  if (fallbacks.some((one) => one["value"] || (one.type !== "Literal" && nameOf(one) !== "undefined")))
    subject.open.add(`Does ${title} use its last argument as a fallback after every error?`);
  return guess(
    subject,
    `(${parameters}, fallback) => Promise.resolve(use(redis)).catch(typeof fallback === "function" ? fallback : () => fallback)`,
    `${title} lends the client, and returns its fallback after an error.`,
  );
}

function commandFor(subject: Subject, wrapper: Wrapper): string | undefined {
  const { name, title, calls, args, result } = wrapper;
  const command = commandOf(name).replace(/^(delete|remove)$/, "del");
  // A wrapper whose replies have fields parses them in a way of its own.
  if (command === "get" && [...result.parts.values()].some((one) => one.calls.length === 0)) return undefined;
  const method = [name, command].find((one) => calls.every((call) => fitsClient(subject.client, one, call)));
  if (method !== undefined && (method === name || !SET_IF_ABSENT.test(command))) {
    if (/^(set|setnx)$/.test(command) && args.length === 2) subject.open.add(`Does ${title} set no TTL of its own?`);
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
  // The atomicity of the release is among the things that the verdict is about.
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
