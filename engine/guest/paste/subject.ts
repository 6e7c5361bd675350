/** A pasted module while its driver is drafted: what its syntax shows, and what has been guessed so far. */
import type { Hints } from "../../labs/own/draft.ts";
import { CallGraph } from "./call-graph.ts";
import { cleaned, withoutComments } from "./clean.ts";
import type { RedisClient } from "./imported-clients.ts";
import { readModule } from "./module.ts";
import { redisClientOf } from "./stores.ts";
import { Uses } from "./uses.ts";

export interface Subject {
  /** With types, and without comments. */
  readonly source: string;
  /** The JavaScript to which the positions of nodes refer. */
  readonly code: string;
  readonly uses: Uses;
  readonly graph: CallGraph;
  readonly client: RedisClient;
  readonly hints: Hints;
  readonly guesses: Set<string>;
  /** Questions and obstacles that rule out a verdict. */
  readonly open: Set<string>;
  /** The expression for each invented argument. */
  readonly given: Map<string, string>;
  /** Each invented duration and count, by its name. */
  readonly invented: Map<string, number>;
  readonly unsettled: Set<string>;
  /** The expressions that construct the objects whose methods are called. */
  readonly instances: string[];
  /** The project's options for each of the driver's clients, as an object's text. */
  readonly clientOptions: Map<string, string>;
}

export function subjectOf(text: string, hints: Hints): Subject {
  const { code, tree } = readModule(text);
  const source = withoutComments(cleaned(text));
  const uses = new Uses(tree);
  const client = redisClientOf(uses, source, hints.imported);
  return {
    source,
    code,
    uses,
    graph: new CallGraph(uses),
    client,
    hints,
    guesses: new Set(),
    open: new Set(),
    given: new Map(),
    invented: new Map(),
    unsettled: new Set(),
    instances: [],
    clientOptions: new Map(),
  };
}

/** Records the sentence that explains an expression, and returns the expression. */
export function guess({ guesses }: Subject, expression: string, sentence: string): string {
  guesses.add(sentence);
  return expression;
}

/** Records a number that the module does not give, and returns its text. */
export function invent({ invented, hints }: Subject, name: string, value: number): string {
  invented.set(name, value);
  return String(hints.isDoubled ? 2 * value : value);
}

/** Whether a name is followed somewhere by this pattern, such as a type annotation. */
export const isFollowedBy = ({ source }: Subject, name: string, pattern: RegExp): boolean =>
  new RegExp(`\\b${name.replaceAll(/\W/g, ".")}(?:${pattern.source})`).test(source);

export const objectText = (fields: readonly string[]): string =>
  fields.length > 0 ? `{ ${fields.join(", ")} }` : "{}";
export const unknownText = (what: string): string => `unknown('${what.replaceAll(/['\\\n]/g, "")}')`;

/** Whether the statements use this variable. */
export const mentions = (lines: readonly string[], name: string): boolean =>
  new RegExp(`(?<![\\w.])${name}(?![\\w:-])`).test(lines.join("\n").replaceAll(/'.*?'|".*?"/g, ""));
