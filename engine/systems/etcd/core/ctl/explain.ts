/** Output for command lines that run nothing: help and usage errors. */
import { lookUp, type Path, resolve } from "./cobra/command.ts";
import { tabbedUsage } from "./cobra/tabbed-usage.ts";
import { help, usage } from "./cobra/usage.ts";
import { EXIT } from "./ctl.ts";
import { toolRulesOf } from "./rules.ts";
import { type Tool, treeOf } from "./tree/index.ts";

export interface Explained {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

interface HelpStyle {
  readonly help: (path: Path) => string;
  /** The usage text printed after an error. */
  readonly usage: (path: Path, withHelp: boolean) => Omit<Explained, "code">;
  /** Whether the tool prints the error again after cobra has printed it. */
  readonly repeatsError: boolean;
}

const OPTIONS = 'Use "etcdctl options" for a list of global command-line options (applies to all commands).\n';
const cobraUsage: HelpStyle["usage"] = (path, withHelp) => ({ stdout: "", stderr: usage(path, withHelp) });

function helpStyleOf(tool: Tool, release: string): HelpStyle {
  if (tool === "etcdutl") return { help: usage, usage: cobraUsage, repeatsError: true };
  if (toolRulesOf(release).groupedHelp)
    return { help: (path) => help(path) + OPTIONS, usage: cobraUsage, repeatsError: false };
  return {
    help: (path) => tabbedUsage(path, release),
    usage: (path, withHelp) => ({ stdout: tabbedUsage(path, release, withHelp), stderr: "" }),
    repeatsError: true,
  };
}

export function explain(tool: Tool, release: string, args: readonly string[]): Explained {
  const root = treeOf(tool, toolRulesOf(release));
  const manner = helpStyleOf(tool, release);
  const found = resolve(root, args);
  if (found.type === "unknown" || found.type === "mistake") {
    const { stdout, stderr } =
      found.type === "mistake"
        ? manner.usage(found.path, true)
        : { stdout: "", stderr: `Run '${tool} --help' for usage.` };
    const error = `Error: ${found.error}\n`;
    return { stdout, stderr: `${error}${stderr}\n${manner.repeatsError ? error : ""}`, code: EXIT.error };
  }
  if (found.type === "help") return { stdout: manner.help(found.path), stderr: "", code: EXIT.success };
  const path = lookUp(root, found.flags.words);
  if (path !== null) return { stdout: manner.help(path), stderr: "", code: EXIT.success };
  const { stdout, stderr } = manner.usage([root], false);
  return { stdout, stderr: unknownTopic(found.flags.words) + stderr, code: EXIT.success };
}

export function unknownTopic(words: readonly string[]): string {
  const quoted = words.map((word) => (word.includes("`") ? JSON.stringify(word) : `\`${word}\``));
  return `Unknown help topic [${quoted.join(" ")}]\n`;
}
