/** A future that nobody has named is called by the first deed that sets it apart. */
import {
  clientName,
  type Command,
  type Branch,
  type Micros,
  type Recorded,
  type RunSpec,
} from "../../../engine/index.ts";
import { when, type Words } from "./words.ts";

export type ActionKind = keyof Words["deeds"];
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
/** It holds for the whole run: when it was set says nothing. */
const isSetting = ({ command }: Recorded): boolean =>
  ["fence", "unfence", "rule", "poll", "unpoll"].includes(kindOf(command));

export const processName = (id: string, isLab: boolean): string => (isLab && /^c\d+$/.test(id) ? clientName(id) : id);

export function nameOf(future: Named, other: Named, origin: Micros, words: Words): string {
  if (future.name !== undefined) return future.name;
  const [own, lacks] = [firstOwn(future, other), firstOwn(other, future)];
  const isLab = (future.spec ?? other.spec)?.config.lab !== undefined;
  const say = ({ command }: Recorded, form: 0 | 1): string =>
    words.deeds[kindOf(command)][form]?.replace(
      "{}",
      "process" in command ? processName(String(command.process), isLab) : "",
    ) ?? "";
  // Settings come as a whole: beside a rule that is off, the others are the same in both.
  const [ownRule, theirs] = [own, lacks].map((deed) => deed !== undefined && kindOf(deed.command) === "rule");
  if (own !== undefined && (ownRule || !theirs) && isSetting(own)) return say(own, 0);
  if (lacks !== undefined && (own === undefined || isSetting(lacks))) return say(lacks, 1);
  return own === undefined ? words.sameActions : words.deed(say(own, 0), when(words, own.at - origin));
}

function firstOwn({ commands }: Named, other: Named): Recorded | undefined {
  const theirs = new Set(other.commands.map(keyOf));
  return commands.find((recorded) => !theirs.has(keyOf(recorded)));
}

/** A link gives fields back in another order, and another future gives a message another number. */
function keyOf({ at, command }: Recorded): string {
  const fields = Object.entries(command).filter(([name]) => name !== "message");
  return JSON.stringify([at, fields.toSorted(([a], [b]) => a.localeCompare(b))]);
}
