/** Each rule of the console that has changed, with the first engine that has it. */
import { engineRules, predates } from "../../../../bus/engine-rules.ts";
import type { Env } from "../../../../bus/process.ts";

const RULES = engineRules({
  /** A pasted lease ID is replaced by the one that was granted here. */
  tracksLeaseIds: 9,
  knowsCustomPrompts: 9,
  /** `docker exec box etcdctl …` shows that a paste names its tool in each command. */
  knowsWrappedTools: 9,
  /** `lease … granted` and a key named `lock` are output, although they begin like commands. */
  knowsLookalikeOutput: 9,

  hasSubstitutions: 11,
  hasBackground: 11,
  hasFilters: 11,
  hasAliases: 11,
  /** `sh -c` has its own variables, and can be a part of a pipeline. */
  hasSubshells: 11,
  /** `lock` and `watch` can run programs that take time. */
  spawnsPrograms: 11,
  /** In an assignment or an `export`, an unset variable is empty. */
  assignsUnsetAsEmpty: 11,
  /** A program such as `curl` is named and skipped, and the paste goes on. */
  skipsLackingPrograms: 11,
  goesOnAfterToolError: 11,
  readsPastedInterrupt: 11,
  /** In a transcript, a line that is surely a command needs no prompt. */
  runsUnpromptedCommands: 11,
  /** The tools' versions and usage are output, although they begin with a tool's name. */
  knowsToolOutput: 11,
  tellsCommentsFromRootPrompts: 11,
  /** Pasted output does not count among the lines that are left. */
  countsOnlyCommands: 11,
  knowsShortenedLeaseCommands: 11,
  /** An article's addresses are given to members, and its certificates are ignored. */
  mapsAddresses: 11,
  /** Terminals tell each other about their watches and addresses, and report a command that blocks. */
  sharesNews: 11,
  /** Lines for which no terminal is free wait for one. */
  parksLines: 11,
  movesTypedLines: 11,

  /** The parser finds a pasted line's program, after assignments of any form or in a variable. */
  parsesPastedLines: 12,
  /** A running command gets no pasted prompt, result or command as its input. */
  siftsPastedInput: 12,
  /** A refused command is skipped, and the variables that it would set are marked. */
  goesOnAfterRefusal: 12,
  /** Forms such as `{1..3}`, `$1` and `set -e` are refused, and not taken literally or ignored. */
  refusesOtherForms: 12,
  /** `${NAME:-default}`, `~`, `$?`, word splitting and the order of assignments are those of bash. */
  expandsLikeBash: 12,
  /** A program gets only the variables that are exported, and `sh -c` gets no aliases. */
  needsExport: 12,
  /** `sudo` and `env` run the program that follows their options, and `timeout` limits it. */
  parsesWrappers: 12,
  hasExit: 12,
  /** Programs and filters refuse the options that they lack. There are `date`, `printf '%x'` and awk's patterns. */
  hasStrictPrograms: 12,
  /** Filters get pieces only from a subcommand that never ends, and their exit code counts. */
  streamsBySubcommand: 12,
  /** `defrag` and the `endpoint` commands ask only the first default endpoint. */
  asksFirstEndpoint: 12,
  /** A paste waits behind the lines that wait in another terminal. */
  parksInOrder: 12,
  /** `:2379`, which etcd's guide to maintenance uses, is the loopback address. */
  knowsBarePorts: 12,
});

export type EngineRules = Readonly<Record<keyof typeof RULES, boolean>>;

export function engineRulesOf(env: Pick<Env, "engine">): EngineRules {
  const entries = Object.entries(RULES).map(([name, rule]) => [name, !predates(rule, env)]);
  return Object.fromEntries(entries) as EngineRules;
}

export const CURRENT_RULES: EngineRules = engineRulesOf({});
