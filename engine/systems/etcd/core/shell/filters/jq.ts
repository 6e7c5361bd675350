/** `jq` with a path, such as `.kvs[0].value` or `.[] | .Status`. */
import { fromText, toText } from "../../api/bytes.ts";
import { type Filter, joinLines, optionsOf, Unsupported } from "./filter.ts";

/** A scalar stays as its source text, because JavaScript's numbers would round an id. */
type Json = string | readonly Json[] | Map<string, Json>;
/** A key, an index, or null for every member. */
type Step = string | number | null;

const DEPTH_MAX = 64;
const STRING = String.raw`"(?:[^"\\]|\\.)*"`;
const TOKEN = new RegExp(String.raw`${STRING}|[\w.+-]+|\S`, "g");
const STEP = new RegExp(
  String.raw`\.([A-Za-z_]\w*)|\.(${STRING})|\.?\[(-?\d+|${STRING}|)\]|\s*\|\s*(?=\.)|\.(?=\s|\||$)`,
  "gy",
);

export const jq: Filter = (args, { read, spend, isStrict }) => {
  const { given, words } = optionsOf(args, isStrict ? "rcM" : "rcMC", { "raw-output": "r", "compact-output": "c" });
  const [path = ".", ...files] = words;
  const tokens = (toText(read(files)).match(TOKEN) ?? []).toReversed();
  const lines: string[] = [];
  try {
    const steps = stepsOf(path.trim());
    while (tokens.length > 0) {
      let values = [parse(tokens, 0)];
      for (const step of steps) {
        spend(values.length);
        values = values.flatMap((value) => follow(value, step));
      }
      for (const value of values)
        lines.push(
          given.has("r") && kindOf(value) === "string"
            ? JSON.parse(value as string)
            : print(value, given.has("c") ? "" : "\n"),
        );
    }
  } catch (thrown) {
    if (!(thrown instanceof SyntaxError)) throw thrown;
    return {
      stdout: fromText(joinLines(lines)),
      code: 5,
      error: `jq: error: ${thrown.cause === jq ? thrown.message : NOT_JSON}`,
    };
  }
  return { stdout: fromText(joinLines(lines)) };
};

/** The message of `JSON.parse` differs between browsers, and output is part of a run's hash. */
const NOT_JSON = "the input is not JSON";
const failure = (message: string): SyntaxError => new SyntaxError(message, { cause: jq });

function stepsOf(path: string): Step[] {
  const found = [...path.matchAll(STEP)];
  if (!path.startsWith(".") || found.map(([all]) => all).join("") !== path) throw new Unsupported(`'${path}'`);
  return found.flatMap(([, name, quoted, index = quoted]): Step[] => {
    if (name !== undefined) return [name];
    return index === undefined ? [] : [JSON.parse(index || "null")];
  });
}

/** @param tokens in reverse order */
function parse(tokens: string[], depth: number): Json {
  const token = tokens.pop() ?? "";
  if (depth > DEPTH_MAX) throw new Unsupported(`with over ${DEPTH_MAX} levels`);
  if (token !== "[" && token !== "{") {
    const value: unknown = JSON.parse(token);
    return typeof value === "string" ? JSON.stringify(value) : token;
  }
  const entries: [string, Json][] = [];
  while (tokens.at(-1) !== (token === "[" ? "]" : "}")) {
    if (entries.length > 0 && tokens.pop() !== ",") throw failure(NOT_JSON);
    const key = token === "[" ? "" : String(JSON.parse(tokens.pop() ?? ""));
    if (token === "{" && tokens.pop() !== ":") throw failure(NOT_JSON);
    entries.push([key, parse(tokens, depth + 1)]);
  }
  tokens.pop();
  return token === "[" ? entries.map(([, value]) => value) : new Map(entries);
}

function kindOf(value: Json): string {
  if (typeof value !== "string") return value instanceof Map ? "object" : "array";
  return value === "null" ? "null" : typeof JSON.parse(value);
}

function follow(value: Json, step: Step): readonly Json[] {
  if (step === null) {
    if (typeof value === "string") throw failure(`Cannot iterate over ${kindOf(value)}`);
    return [...value.values()];
  }
  if (value === "null") return [value];
  if (value instanceof Map && typeof step === "string") return [value.get(step) ?? "null"];
  if (Array.isArray(value) && typeof step === "number") return [value.at(step) ?? "null"];
  throw failure(`Cannot index ${kindOf(value)} with ${typeof step === "string" ? JSON.stringify(step) : "number"}`);
}

/** @param newline a line break with its indentation, or "" for one line */
function print(value: Json, newline: string): string {
  if (typeof value === "string") return value;
  const inner = newline && `${newline}  `;
  const isObject = value instanceof Map;
  const members = isObject
    ? [...value].map(([key, one]) => `${JSON.stringify(key)}:${newline && " "}${print(one, inner)}`)
    : value.map((one) => print(one, inner));
  const body = members.length === 0 ? "" : inner + members.join(`,${inner}`) + newline;
  return isObject ? `{${body}}` : `[${body}]`;
}
