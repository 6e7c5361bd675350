/** Names a branch after the first action that distinguishes it, unless the user has named it. */
import {
  clientName,
  type Command,
  type Branch,
  type Micros,
  type Recorded,
  type RunSpec,
} from "../../../engine/index.ts";
import { formatTime, type BranchStrings } from "./messages.ts";

export type ActionKind = keyof BranchStrings["actions"];
type Named = Pick<Branch, "name" | "commands"> & { readonly spec?: RunSpec };

const KINDS: Partial<Record<Command["type"], ActionKind>> = {
  crash: "crash",
  pause: "pause",
  restart: "back",
  resume: "back",
  cut: "cut",
  partition: "cut",
  heal: "heal",
  drop: "drop",
  write: "ask",
  read: "ask",
  console: "ask",
};

export function kindOf(command: Command): ActionKind {
  if (command.type === "fence") return command.on ? "fence" : "unfence";
  if (command.type === "settings" && (command.settings.broken?.length ?? 0) > 0) return "rule";
  if (command.type === "settings" && command.settings.preVote !== undefined)
    return command.settings.preVote ? "poll" : "unpoll";
  return KINDS[command.type] ?? "other";
}

export const isFault = (kind: ActionKind): boolean => ["crash", "pause", "cut", "drop"].includes(kind);
/** A setting applies to the whole run, so the name leaves out its time. */
const isSetting = ({ command }: Recorded): boolean =>
  ["fence", "unfence", "rule", "poll", "unpoll"].includes(kindOf(command));

export const processName = (id: string, isLab: boolean): string => (isLab && /^c\d+$/.test(id) ? clientName(id) : id);

export function nameOf(branch: Named, other: Named, origin: Micros, strings: BranchStrings): string {
  if (branch.name !== undefined) return branch.name;
  const [own, lacks] = [firstOwn(branch, other), firstOwn(other, branch)];
  const isLab = (branch.spec ?? other.spec)?.config.lab !== undefined;
  const describe = ({ command }: Recorded, form: 0 | 1): string =>
    strings.actions[kindOf(command)][form]?.replace(
      "{}",
      "process" in command ? processName(String(command.process), isLab) : "",
    ) ?? "";
  // Settings are sent as a whole. If a rule is disabled, the other settings are the same in both branches.
  const [ownRule, theirs] = [own, lacks].map((action) => action !== undefined && kindOf(action.command) === "rule");
  if (own !== undefined && (ownRule || !theirs) && isSetting(own)) return describe(own, 0);
  if (lacks !== undefined && (own === undefined || isSetting(lacks))) return describe(lacks, 1);
  if (own === undefined) return strings.sameActions;
  return strings.actionAt(describe(own, 0), formatTime(strings, own.at - origin));
}

function firstOwn({ commands }: Named, other: Named): Recorded | undefined {
  const theirs = new Set(other.commands.map(keyOf));
  return commands.find((recorded) => !theirs.has(keyOf(recorded)));
}

/** Ignores field order, which a link changes, and message ids, which differ between branches. */
function keyOf({ at, command }: Recorded): string {
  const fields = Object.entries(command).filter(([name]) => name !== "message");
  return JSON.stringify([at, fields.toSorted(([a], [b]) => a.localeCompare(b))]);
}
