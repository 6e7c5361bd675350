/**
 * Parses the compares and requests typed into `etcdctl txn`. Like the real tool, it uses a regular expression and Go's
 * Sscanf, quirks included.
 */
import { type Bytes, fromText, toText } from "../../api/bytes.ts";
import { Compare, RequestOp } from "../../api/messages.ts";
import { create } from "../../api/proto.ts";
import { lookUp, resolve } from "../cobra/command.ts";
import { help, usage } from "../cobra/usage.ts";
import type { FlagValues } from "../cobra/flags.ts";
import { type Ctl, EXIT } from "../ctl.ts";
import { quoteBytes, scanQuoted } from "../../go/quote.ts";
import { parseInt64, toSafeNumber } from "../../go/strconv.ts";
import { txnRequests } from "../tree/index.ts";
import { unknownTopic } from "../explain.ts";
import { warnedDelRequest, getRequest, putRequest } from "./kv.ts";

/**
 * Splits a line into words. Older releases have a bug that cuts a single-quoted word at the word count minus one,
 * instead of at its own length.
 */
export function argify(ctl: Ctl, line: Bytes): readonly Bytes[] {
  const words = line.match(/"(?:[^"\\]|\\[^\n])*"|'[^']*'|[^'"\t\n\f\r ][^\t\n\f\r ]*[^'"\t\n\f\r ]?/g) ?? [];
  return words.map((word) => {
    if (word.startsWith("'")) {
      if (ctl.rules.singleQuotesWhole) return word.slice(1, -1);
      const end = words.length - 1;
      if (end > word.length)
        return ctl.panic(`runtime error: slice bounds out of range [:${end}] with length ${word.length}`);
      if (end < 1) return ctl.panic(`runtime error: slice bounds out of range [1:${end}]`);
      return word.slice(1, end);
    }
    if (!word.startsWith('"')) return word;
    return scanQuoted(word)?.value ?? ctl.fail(EXIT.invalidInput, "invalid syntax");
  });
}

const OPERATORS = { "=": "EQUAL", "!=": "NOT_EQUAL", ">": "GREATER", "<": "LESS" } as const;
const NUMBERS: Readonly<
  Record<string, readonly ["VERSION" | "CREATE" | "MOD", "version" | "createRevision" | "modRevision"]>
> = {
  ver: ["VERSION", "version"],
  version: ["VERSION", "version"],
  c: ["CREATE", "createRevision"],
  create: ["CREATE", "createRevision"],
  m: ["MOD", "modRevision"],
  mod: ["MOD", "modRevision"],
};

/** Parses a compare of the form `target("key") operator "value"`. */
export function parseCompare(ctl: Ctl, line: Bytes): Compare {
  const wrong = (why: Bytes): never => ctl.fail(EXIT.invalidInput, toText(why));
  const paren = line.indexOf("(");
  if (paren < 0) return wrong(`malformed comparison: ${line}`);
  const target = line.slice(0, paren);
  const { key, operator, value } = scanCompare(line.slice(paren + 1));
  if (value === null) {
    const got = `${target}(${fromText(quoteBytes(key))}) ${operator} ""`;
    return wrong(`malformed comparison: ${line}; got ${got}`);
  }
  const number = NUMBERS[target];
  if (number !== undefined) {
    const parsed = parseInt64(toText(value), 10);
    if (!parsed.ok) return wrong(`invalid txn compare request: ${line}`);
    const result = operatorOf(ctl, operator);
    return create(Compare, { key, result, target: number[0], [number[1]]: toSafeNumber(parsed.value) });
  }
  if (target === "val" || target === "value")
    return create(Compare, { key, result: operatorOf(ctl, operator), target: "VALUE", value });
  if (target !== "lease") return wrong(`malformed comparison: ${line} (unknown target ${target})`);
  operatorOf(ctl, operator);
  return ctl.panic("bad value");
}

function operatorOf(ctl: Ctl, operator: Bytes): Compare["result"] {
  if (!Object.hasOwn(OPERATORS, operator)) return ctl.panic("Unknown result op");
  return OPERATORS[operator as keyof typeof OPERATORS];
}

/** Go's Sscanf with `%q) %s %q`; returns the fields parsed before any error. A space matches one or more spaces. */
function scanCompare(input: Bytes): { readonly key: Bytes; readonly operator: Bytes; readonly value: Bytes | null } {
  const key = scanQuoted(input.trimStart());
  if (key === null) return { key: "", operator: "", value: null };
  const operator = /^\)[ \t]+([^ \t]+)/.exec(key.rest);
  if (operator === null) return { key: key.value, operator: "", value: null };
  const rest = key.rest.slice(operator[0].length);
  const value = /^[ \t]/.test(rest) ? scanQuoted(rest.trimStart()) : null;
  return { key: key.value, operator: operator[1] as Bytes, value: value?.value ?? null };
}

/** Parses one request. Returns null if the line asked for help, which is printed instead. */
export function parseRequest(ctl: Ctl, line: Bytes): RequestOp | null {
  const words = argify(ctl, line).map(toText);
  if (words.length < 2) return ctl.fail(EXIT.invalidInput, `invalid txn compare request: ${toText(line)}`);
  const found = resolve(txnRequests(ctl.rules), words);
  switch (found.type) {
    case "unknown":
      return ctl.fail(EXIT.invalidInput, `invalid txn request: ${toText(line)}`);
    case "mistake":
      ctl.printError(fromText(`${usage(found.path)}\n`));
      return ctl.fail(EXIT.invalidInput, `invalid txn request: ${toText(line)}`);
    case "help":
      ctl.print(fromText(help(found.path)));
      return null;
    case "run":
      return request(found.path.at(-1)?.use.split(" ")[0] ?? "", found.flags, ctl);
  }
}

function request(name: string, flags: FlagValues, ctl: Ctl): RequestOp | null {
  const inner = ctl.withFlags(flags);
  if (name === "put") return create(RequestOp, { requestPut: putRequest(inner, "") });
  if (name === "get") return create(RequestOp, { requestRange: getRequest(inner) });
  if (name === "del") return create(RequestOp, { requestDeleteRange: warnedDelRequest(inner) });
  const path = lookUp(txnRequests(ctl.rules), flags.words);
  if (path === null) {
    ctl.printError(fromText(unknownTopic(flags.words) + usage([txnRequests(ctl.rules)], false)));
    return null;
  }
  ctl.print(fromText(help(path)));
  return null;
}
