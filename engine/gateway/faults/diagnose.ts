/** Explains why a line did not parse, and suggests a correction. */
import { editDistance } from "../../base/nearest.ts";
import { ParserInput, parseAll, type GrammarRule } from "./parser.ts";
import { FaultProblem } from "./problem.ts";
import { type FaultToken, tokenize } from "./tokens.ts";

/** Faults that people ask for and that Lockstep cannot inject, with what to use instead. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [
    /\b(?:restart|reboot|start) (?:\S+ ){0,2}(?:holder|owner|waiters?|caller|clients?)\b/,
    'Lockstep cannot start a client. "pause CLIENT for TIME" stops it for a while',
  ],
  [
    /\b(?:stop|shut ?down|terminate|sigterm) (?:\S+ ){0,2}(?:holder|owner|waiters?|caller|clients?)\b/,
    'Only a member can be stopped. Write "pause CLIENT" or "kill CLIENT"',
  ],
  [
    /\b(?:drop|lose|delay|duplicate|reorder) (?:\S+ ){0,3}(?:repl(?:y|ies)|responses?|requests?|keep-?alives?|watch)\b(?<!(?:drop|lose) (?:the )?(?:reply|response)|delay (?:the )?(?:request|reply|response))/,
    'The faults on one call are "when CALL, delay the request by TIME", "when CALL, delay the reply by TIME" and "when CALL, drop the reply"',
  ],
  [/\brevoke (?:\S+ ){0,2}leases?\b|\bexpire (?:the )?leases?$/, 'Write "expire the lease of CLIENT"'],
  [/\bdefrag/, "Defragmentation is not supported as a fault. Run it with etcdctl"],
  [
    /\b(?:explore|fuzz|random(?:ly)?)\b/,
    'Random faults are not supported in fault files. "lockstep explore" searches for a fault',
  ],
  [/\bwhenever .* calls .* time\b/, '"whenever" fires at every matching call. Use "when" for one of them'],
  [/\b(?:clock|skew|drift)\b/, "Clock faults are not supported in fault files"],
  [
    /\b(?:wipe|corrupt|fill)\b/,
    'Damaging a disk is not supported in fault files. "slow the disk of MEMBER to TIME" is',
  ],
];

/** In order of priority. */
const EXPECTED: readonly (readonly [rule: string, description: string])[] = [
  ["LINE", 'a trigger such as "at 2s", or a fault such as "crash the leader"'],
  ["CONDITION", 'a condition such as "a client holds the lock"'],
  ["FAULT", 'a fault such as "crash the leader"'],
  ["TRIGGER", 'a trigger such as "at 2s"'],
  ["TIME", "a duration such as 500ms, 2s or 1m"],
  ["TAKEOVER", 'an event such as "another client releases the lock"'],
  ["METHOD", "a method such as Txn, Range, Put, LeaseKeepAlive or Watch"],
  ["NTH", 'a count such as "the 2nd time"'],
  ["PERCENT", "a percentage such as 10%"],
  ["TARGET", 'a member or client such as "the leader", n1 or "the holder"'],
  ["MEMBER", 'a member such as "the leader", "a follower" or n1'],
  ["CLIENT", 'a client such as "the holder", "a waiter" or "client NAME"'],
];

const TYPOS_MAX = 3;

export function diagnose(rule: GrammarRule<unknown>, text: string, input: ParserInput): FaultProblem {
  const words = input.tokens.map(({ word }) => word ?? "_").join(" ");
  const [, unsupported] = UNSUPPORTED.find(([pattern]) => pattern.test(words)) ?? [];
  if (/\d,\d+ ?(?:ms|s|sec|m|min|%)(?![a-z])/i.test(text))
    return new FaultProblem(`Cannot read "${text}". Write a fraction with a point, as in 1.5s, and not with a comma.`);
  const suggestion = correctTypos(rule, text, TYPOS_MAX);
  if (suggestion !== null) return new FaultProblem(`Cannot read "${text}". Did you mean "${suggestion}"?`);
  if (unsupported !== undefined) return new FaultProblem(`Cannot inject "${text}". ${unsupported}.`);
  const token = input.tokens[input.furthest];
  const where = token === undefined ? "at its end" : `at "${token.raw}"`;
  return new FaultProblem(
    `Cannot read "${text}" ${where}: expected ${expectation(input)}. --list-faults prints every form.`,
  );
}

function expectation({ rules, expected, furthest }: ParserInput): string {
  const isWholeLine = furthest === 0 && rules.has("TRIGGER");
  const [, description] = EXPECTED.find(([rule]) => (rule === "LINE" ? isWholeLine : rules.has(rule))) ?? [];
  const words = [...expected].filter((word) => /^[a-z]+$/.test(word)).slice(0, 6);
  if (expected.has("for") && !rules.has("FAULT"))
    return 'the end of the line, or "for TIME" (write one fault on each line)';
  return description ?? (words.length === 0 ? "the end of the line" : words.map((word) => `"${word}"`).join(" or "));
}

/** Replaces the word at which parsing stopped by similar keywords, until the whole line parses. */
function correctTypos(rule: GrammarRule<unknown>, text: string, typos: number, after = -1): string | null {
  const input = new ParserInput(tokenize(text).tokens);
  try {
    if (parseAll(rule, input) !== undefined) return text;
  } catch (error) {
    if (error instanceof FaultProblem) return null;
    throw error;
  }
  if (typos === 0 || input.furthest <= after) return null;
  for (const candidate of candidates(text, input)) {
    const corrected = correctTypos(rule, candidate, typos - 1, input.furthest);
    if (corrected !== null) return corrected;
  }
  return null;
}

function candidates(text: string, { tokens, furthest, expected }: ParserInput): string[] {
  const replace = ({ start, raw }: FaultToken, by: string): string =>
    text.slice(0, start) + by + text.slice(start + raw.length);
  const [before, token] = [tokens[furthest - 1], tokens[furthest]];
  const withUnit =
    before !== undefined && expected.has("ms") && /^[\d.]+$/.test(before.raw)
      ? [replace(before, `${before.raw}s`)]
      : [];
  const word = token?.word ?? null;
  if (token === undefined || word === null || word === ",") return withUnit;
  // "5secnds" is a number and a misspelt unit.
  const [, number, unit] = /^([\d.]+)([a-z]+)$/.exec(word) ?? [];
  if (number !== undefined)
    return ["seconds", "ms", "min"].flatMap((one) =>
      editDistance(unit ?? "", one) <= 2 ? [replace(token, `${number} ${one}`)] : [],
    );
  const similar = [...expected, "the"]
    .map((keyword) => ({ keyword, edits: editDistance(word, keyword) }))
    .filter(
      ({ keyword, edits }) => /^[a-z]/.test(keyword) && edits <= (Math.max(word.length, keyword.length) > 5 ? 2 : 1),
    )
    .sort((a, b) => a.edits - b.edits);
  return [...similar.map(({ keyword }) => replace(token, keyword)), ...withUnit];
}
