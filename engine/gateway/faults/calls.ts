/** Grammar rules for the call in a trigger, such as "alice calls Txn on /jobs/*". */
import { METHODS, withoutService } from "../../systems/etcd/core/api/methods.ts";
import type { CallPattern } from "../../verify/client-call.ts";
import { editDistance } from "../../base/nearest.ts";
import type { Forms, ParseMatch, ParserInput } from "./parser.ts";
import { FaultProblem } from "./problem.ts";

type Caller = Pick<CallPattern, "client" | "lock">;

export const CALL_FORMS: Forms<CallPattern> = {
  "CALLER calls METHOD": (caller: Caller, method: string) => ({ ...caller, method }),
  "CALLER calls METHOD on KEY | CALLER calls METHOD on key KEY": (caller: Caller, method: string, key: string) => ({
    ...caller,
    method,
    key,
  }),
};

export const CALLER_FORMS: Forms<Caller> = {
  "a client | any client | someone/somebody/anyone": () => ({}),
  "the holder | lock holder": () => ({ lock: "holds" }),
  "a waiter": () => ({ lock: "waits" }),
  "CALLERNAME | client CALLERNAME": (client: string) => ({ client }),
};

/** By lower-case spelling. The aliases are the names that client libraries use. */
const METHOD_NAMES = new Map([
  ...Object.keys(METHODS).map((method) => [withoutService(method).toLowerCase(), withoutService(method)] as const),
  ["get", "Range"],
  ["delete", "DeleteRange"],
  ["grant", "LeaseGrant"],
  ["revoke", "LeaseRevoke"],
  ["keepalive", "LeaseKeepAlive"],
  ["keep-alive", "LeaseKeepAlive"],
]);
const ORDINALS = ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];

/** Any word is a name only before "calls" or a typo of it. Otherwise every misspelt condition would be a name. */
export function* parseCallerName({ tokens }: ParserInput, at: number): Generator<ParseMatch<string>> {
  const token = tokens[at];
  if (token !== undefined && editDistance(tokens[at + 1]?.word ?? "", "calls") <= 1) yield [token.text, at + 1];
}

export function* parseMethod(input: ParserInput, at: number): Generator<ParseMatch<string>> {
  if (input.accepts(at, [...METHOD_NAMES.keys()])) yield [METHOD_NAMES.get(input.tokens[at]?.word ?? "") ?? "", at + 1];
}

/** "2nd" or "second". */
export function* parseOrdinal(input: ParserInput, at: number): Generator<ParseMatch<number>> {
  const word = input.tokens[at]?.word ?? "";
  const digits = /^(\d{1,15})(?:st|nd|rd|th)$/.exec(word)?.[1];
  if (Number(digits) === 0) throw new FaultProblem("Calls are counted from the 1st.");
  if (digits !== undefined) yield [Number(digits), at + 1];
  else if (input.accepts(at, ORDINALS)) yield [ORDINALS.indexOf(word) + 1, at + 1];
}
