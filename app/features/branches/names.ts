/** Names a branch after the first action that distinguishes it, unless the user has named it. */
import {
  type Both,
  both,
  type Branch,
  type Command,
  givenName,
  type Micros,
  processName,
  type Recorded,
  type RunSpec,
  type TopologyView,
} from "../../../engine/index.ts";
import { localize } from "../../i18n/messages.ts";
import { type BranchLabel, isSetting, kindOf } from "../../playback/branching.ts";
import { type BranchStrings, formatTime } from "./messages.ts";

type NamedBranch = Pick<Branch, "name" | "commands"> & { readonly spec?: RunSpec };

export function textOf(label: BranchLabel, strings: BranchStrings): string {
  if (typeof label === "string") return strings[label];
  if ("text" in label) return localize(label.text, strings.lang);
  return "goBack" in label ? strings.goBack[label.goBack] : (strings.actions[label.without][1] ?? "");
}

export function namesOf(
  [one, other]: Both<NamedBranch>,
  origin: Micros,
  strings: BranchStrings,
  topology?: TopologyView,
): Both<string> {
  return [nameOf(one, other, origin, strings, topology), nameOf(other, one, origin, strings, topology)];
}

export function nameOf(
  branch: NamedBranch,
  other: NamedBranch,
  origin: Micros,
  strings: BranchStrings,
  topology?: TopologyView,
): string {
  if (branch.name !== undefined) return branch.name;
  const [own, lacks] = differenceOf(branch, other);
  const isLab = (branch.spec ?? other.spec)?.config.lab !== undefined;
  const subjectOf = (command: Command): string => {
    if ("site" in command) return topology?.sites[command.site]?.name ?? "";
    if (!("process" in command)) return "";
    const id = String(command.process);
    return givenName(topology, id)?.title ?? (isLab ? processName(id) : id);
  };
  // The replacement is a function, because a string's "$&" would have a meaning.
  const describe = ({ command }: Recorded, form: 0 | 1): string =>
    strings.actions["site" in command ? command.type : kindOf(command)][form]?.replace("{}", () =>
      subjectOf(command),
    ) ?? "";
  // Settings are sent as a whole. If a rule is disabled, the other settings are the same in both branches.
  const [ownRule, theirs] = [own, lacks].map((action) => action !== undefined && kindOf(action.command) === "rule");
  // A setting applies to the whole run, so the name leaves out its time.
  if (own !== undefined && (ownRule || !theirs) && isSetting(kindOf(own.command))) return describe(own, 0);
  if (lacks !== undefined && (own === undefined || isSetting(kindOf(lacks.command)))) return describe(lacks, 1);
  if (own === undefined) return strings.sameActions;
  return strings.actionAt(describe(own, 0), formatTime(strings, own.at - origin));
}

/** The action that only the branch has, and the one that it lacks. Fencing counts by its last setting, not by its time. */
function differenceOf(branch: NamedBranch, other: NamedBranch): Both<Recorded | undefined> {
  const [own, theirs] = [branch, other].map(({ commands }) => commands.findLast(isFence));
  if (own === undefined || theirs === undefined)
    return [firstUniqueCommand(branch, other), firstUniqueCommand(other, branch)];
  if (kindOf(own.command) !== kindOf(theirs.command)) return [own, theirs];
  const [one, another] = both([branch, other], ({ commands }) => ({
    commands: commands.filter((each) => !isFence(each)),
  }));
  return [firstUniqueCommand(one, another), firstUniqueCommand(another, one)];
}

const isFence = ({ command }: Recorded): boolean => command.type === "fence";

function firstUniqueCommand({ commands }: NamedBranch, other: NamedBranch): Recorded | undefined {
  const theirs = new Set(other.commands.map(keyOf));
  const unique = commands.filter((recorded) => !theirs.has(keyOf(recorded)));
  // The debugger's steps only lead up to the action that the user has in mind.
  return unique.find(({ command }) => command.type !== "hold-back" && command.type !== "step-client") ?? unique[0];
}

/** Ignores field order, which a link changes, and message ids, which differ between branches. */
function keyOf({ at, command }: Recorded): string {
  const fields = Object.entries(command).filter(([name]) => name !== "message");
  return JSON.stringify([at, fields.toSorted(([a], [b]) => a.localeCompare(b))]);
}
