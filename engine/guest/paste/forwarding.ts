/** Compares a project's wrapper with its stand-in. Only a function that forwards to one command can be compared. */
import { translate } from "../translate.ts";
import { type Node, nodeIn, nodesIn } from "../tree.ts";
import { clientKindOf, peculiaritiesOf } from "./imported-clients.ts";
import { type Origin, originOf } from "./origins.ts";
import type { RedisClient } from "./imported-clients.ts";
import { isFunction, nameOf, type Use } from "./uses.ts";

interface Forwarding {
  /** The call in a normal form, in which the parameters are `$0`, `$1` and so on. */
  readonly call: string;
  readonly result: "reply" | "boolean" | "number" | "none";
}

/** Conversions that the client would also apply. */
const CONVERSION = /String\((\$\d)\)|(\$\d)\.(?:map\(String\)|toString\(\))|\[(\$\d)\]\.flat\(\)/g;

const unwrapped = (node: Node | undefined): Node | undefined =>
  /^(Await|Parenthesized)/.test(node?.type ?? "")
    ? unwrapped(nodeIn(node, "argument") ?? nodeIn(node, "expression"))
    : node;

/** Syntax and variables that no stand-in contains become "?", which matches nothing. */
function normalForm(node: Node | undefined, names: readonly string[], isClient: (node: Node) => boolean): string {
  const one = unwrapped(node);
  if (one === undefined) return "?";
  if (isClient(one)) return "redis";
  const all = (field: string): string[] => nodesIn(one, field).map((part) => normalForm(part, names, isClient));
  switch (one.type) {
    case "Identifier":
      if (names.includes(nameOf(one))) return `$${names.indexOf(nameOf(one))}`;
      return /^(String|Boolean|Number)$/.test(nameOf(one)) ? nameOf(one) : "?";
    case "Literal":
      return JSON.stringify(String(one["value"]).toUpperCase());
    case "MemberExpression":
      return `${all("object").join()}.${nameOf(one)}`;
    case "SpreadElement":
      return `...${all("argument").join()}`;
    case "ArrayExpression":
      return `[${all("elements").join()}]`;
    case "Property":
      return `${nameOf(one)}:${all("value").join()}`;
    case "ObjectExpression":
      return `{${all("properties").sort().join()}}`;
    case "CallExpression": {
      const args = all("arguments").sort((a, b) => Number(a === '"NX"') - Number(b === '"NX"'));
      return `${all("callee").join()}(${args.join()})`.replaceAll(CONVERSION, "$1$2$3");
    }
    default:
      return "?";
  }
}

/** The expression that a function returns, with the variable that holds the reply, if it has one. */
function bodyOf(f: Node): { returned?: Node | undefined; reply?: Node | undefined; isDropped?: boolean } {
  if (f["expression"]) return { returned: nodeIn(f, "body") };
  const [first, second, third] = nodesIn(nodeIn(f, "body"), "body");
  if (second === undefined && first?.type === "ReturnStatement") return { returned: nodeIn(first, "argument") };
  const awaited = nodeIn(first, "expression");
  if (second === undefined && awaited?.type === "AwaitExpression") return { returned: awaited, isDropped: true };
  const [reply, another] = nodesIn(first, "declarations");
  const isPlain = reply !== undefined && (another ?? third) === undefined && second?.type === "ReturnStatement";
  return isPlain ? { returned: nodeIn(second, "argument"), reply } : {};
}

function forwardingOf(f: Node, isClient: (node: Node) => boolean): Forwarding {
  const { returned, reply, isDropped } = bodyOf(f);
  const names = nodesIn(f, "params").map((one) => nameOf(nodeIn(one, "argument") ?? one));
  const outer = unwrapped(returned);
  const isTest = outer?.type === "BinaryExpression";
  const operand = isTest ? nodeIn(outer, "left") : outer;
  const command = reply !== undefined && operand?.["name"] === nameOf(reply) ? nodeIn(reply, "init") : operand;
  // Another statement, whose result is not returned, may send a second command.
  const isWhole = reply === undefined || command !== operand;
  const text = isWhole ? normalForm(command, names, isClient) : "?";
  const call = text.replace(/(\.then\((Boolean|Number)\))+$/, "");
  if (isTest) {
    const test = `${String(outer["operator"])} ${String(nodeIn(outer, "right")?.["value"])}`;
    const isSuccess = (call.startsWith("redis.set(") ? /^(===? OK|!==? null)$/ : /^(===? 1|> 0)$/).test(test);
    return { call: isSuccess && unwrapped(command) !== command ? call : "?", result: "boolean" };
  }
  if (isDropped) return { call, result: "none" };
  return { call, result: text === call ? "reply" : text.endsWith("(Number)") ? "number" : "boolean" };
}

/** Whether the module can tell the two forms of a result apart. */
function isAlike(real: Forwarding, standIn: Forwarding, result: Use): boolean {
  if (real.result === standIn.result) return true;
  if (real.result === "none") return !result.isRead;
  return result.comparedWith.size === 0 && /^redis\.(set|setnx|del|p?expire)\(/i.test(real.call);
}

/** Whether the project's function does what the stand-in does, for the module's calls. */
export function forwardsLike(origin: Origin, standInText: string, use: Use, client: RedisClient): boolean {
  if (origin.kind !== "written" || !isFunction(origin.node)) return false;
  const { file, node } = origin;
  const counts = use.calls.map((one) => nodesIn(one, "arguments").length);
  const omitted = nodesIn(node, "params").slice(Math.min(...counts));
  if (omitted.some((one) => one.type === "AssignmentPattern")) return false;
  const real = forwardingOf(node, (one) => {
    const made = originOf(file, one);
    const { options, others } = peculiaritiesOf(made);
    return clientKindOf(made) === client && others.length === 0 && options.every(({ is }) => is !== "decisive");
  });
  const written = nodeIn(nodeIn(translate(standInText, false).tree, "body"), "expression") as Node;
  const standIn = forwardingOf(nodeIn(written, "arguments") ?? written, (one) => one["name"] === "redis");
  const passed = Array.from({ length: Math.max(...counts) }, (_, i) => `$${i}`).join();
  const isSame = [standIn.call, standIn.call.replace("(...$0)", () => `(${passed})`)].includes(real.call);
  return isSame && !real.call.includes("?") && isAlike(real, standIn, use.part("()"));
}
