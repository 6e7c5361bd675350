/** Tab completion, recognition of subcommands typed without `etcdctl`, and hints for commands from another release. */
import { type EtcdRelease, NEWEST } from "../releases.ts";
import { expandWords } from "../shell/expand.ts";
import { quoteWord, readCommand } from "../shell/grammar.ts";
import type { ConsoleMessage } from "../shell/messages.ts";
import { type CobraCommand, inheritedFlags, localFlags, type Path, resolve } from "./cobra/command.ts";
import { toolRulesOf } from "./rules.ts";
import { toolsOf, treeOf } from "./tree/index.ts";

const API_2 = ["set", "ls", "mk", "mkdir", "rm", "rmdir", "update", "cluster-health", "backup"];

const etcdctlOf = (release: EtcdRelease) => treeOf("etcdctl", toolRulesOf(release));

/**
 * The tool that a leading word belongs to. With `loosely`, flags, near misses and commands of later releases match too,
 * so that the tool prints its own error.
 */
export function toolFor(word: string, loosely: boolean, release: EtcdRelease): string | null {
  if (etcdctlOf(release).commands.some((of) => of.name === word)) return "etcdctl";
  if (!loosely) return null;
  const found = resolve(etcdctlOf(release), [word]);
  return found.type !== "unknown" || found.error.includes("Did you mean this?")
    ? "etcdctl"
    : toolFor(word, false, NEWEST);
}

/**
 * A hint for a command written for another release, where the real tool would only print its usage.
 * @param givesLine the hint has the whole command for this release
 */
export function releaseHint(
  tool: string,
  args: readonly string[],
  release: EtcdRelease,
  givesLine: boolean,
): ConsoleMessage | null {
  const rules = toolRulesOf(release);
  if (tool === "etcdutl") return rules.etcdutl ? null : { rule: "no-etcdutl", figures: { release } };
  const [verb = "", operand = ""] = tool === "etcdctl" ? args.filter((word) => !word.startsWith("-")) : [tool, ...args];
  // `set -e` and `set A=1` are shell commands, not the v2 API's `set`.
  const isOld = tool === "etcdctl" ? API_2.includes(verb) : verb === "set" && /^[^-+=][^=]*$/.test(operand);
  if (isOld) return { rule: "api-2", figures: { name: verb } };
  if (tool !== "etcdctl" || resolve(etcdctlOf(release), args).type === "run") return null;
  const line = args.join(" ");
  const dataDirAt = line.lastIndexOf(" --data-dir");
  const [command] =
    [...line.matchAll(/\bsnapshot (?:restore|status)\b|\bdefrag/g)].find(
      ({ 0: name, index }) => name !== "defrag" || index < dataDirAt,
    ) ?? [];
  if (rules.filesLeftToEtcdutl && command !== undefined)
    return givesLine
      ? { rule: "moved-line", figures: { release, command: etcdutlLine(args) } }
      : { rule: "moved", figures: { release, command } };
  return resolve(etcdctlOf(NEWEST), args).type === "run"
    ? { rule: "later", figures: { release, newest: NEWEST } }
    : null;
}

/** Whether etcdctl runs with these arguments until it is stopped. */
export function isEndless(args: readonly string[], release: EtcdRelease): boolean {
  const found = resolve(etcdctlOf(release), args);
  if (found.type !== "run") return false;
  const name = found.path.at(-1)?.name;
  if (name === "lock") return found.flags.words.length === 1;
  return name === "watch" || name === "elect" || (name === "keep-alive" && found.flags.values["once"] !== true);
}

/** The same command for etcdutl, which calls no member and so has no flags for that. */
function etcdutlLine(args: readonly string[]): string {
  const isClientFlag = (arg = ""): boolean =>
    /^--(?:endpoints|cacert|cert|key|user|password|[a-z]+-timeout|insecure-[a-z-]+)(?:=|$)/.test(arg);
  const takesNext = (arg = ""): boolean => isClientFlag(arg) && !/=|insecure/.test(arg);
  const kept = args.filter((arg, i) => !isClientFlag(arg) && !takesNext(args[i - 1]));
  return ["etcdutl", ...kept.map(quoteWord)].join(" ");
}

/** Sorted completions for the last word: tools, commands or flags. */
export function completions(text: string, release: EtcdRelease = NEWEST): readonly string[] {
  const read = readCommand(`${text}\n`);
  const last = read.type === "steps" ? read.steps.at(-1)?.pipe.at(-1) : undefined;
  if (last === undefined) return [];
  const words = expandWords(last, () => "");
  const fresh = text === "" || /[ \t]$/.test(text);
  const typed = fresh ? "" : (words.at(-1) ?? "");
  const before = fresh ? words : words.slice(0, -1);
  const rules = toolRulesOf(release);
  const tools = toolsOf(rules);
  const path = pathOf(treeOf(tools.find((tool) => before.includes(tool)) ?? "etcdctl", rules), before);
  const { commands, choices } = path.at(-1) as CobraCommand;
  const all = typed.startsWith("-")
    ? [...localFlags(path), ...inheritedFlags(path)].map(({ name, type }) => `--${name}${type === "bool" ? "" : "="}`)
    : [...commands.map(({ name }) => name), ...choices, ...(before.length === 0 ? tools : [])];
  return all.filter((name) => name.startsWith(typed)).sort();
}

function pathOf(root: CobraCommand, words: readonly string[]): Path {
  const path = [root];
  for (const word of words) {
    const below = path.at(-1)?.commands.find((of) => of.name === word);
    if (below !== undefined) path.push(below);
  }
  return path;
}
