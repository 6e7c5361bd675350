/** The names that an author gives a run's parts, such as "etcd-2" for n2. They are drawn beside the parts' own names. */
import { NAME_LENGTH_MAX, type NameProblem, nameProblem } from "../trace/name-problem.ts";
import { processName } from "../trace/names.ts";
import type { TopologyView } from "../trace/topology.ts";
import { hasFile } from "./facts.ts";
import type { Replay } from "./replay.ts";
import type { PartLabels } from "./story.ts";
import { monitorsIn, terminalsIn } from "./views-replay.ts";

/** Stored stories may call a server "S1", as the Raft paper does, so sentinels and terminals reserve no short name. */
const UNRESERVED = /^[st]\d$/;

/** The parts that can have a label: servers, sentinels, clients and terminals by their short names, and the resource as `file`. */
export function labelledParts(replay: Replay): string[] {
  const { servers, programs, account, lab, store, views } = replay;
  const callers = lab === undefined && store === undefined ? account.requests.map(({ client }) => client) : [];
  const idOf = ({ id }: { readonly id: string }): string => id;
  const ids = new Set([
    ...servers.map(idOf),
    ...(views ? monitorsIn(views) : []),
    ...programs.map(idOf),
    ...callers.toSorted(),
    ...(views && lab === undefined ? terminalsIn(views) : []),
  ]);
  return [...Array.from(ids, processName), ...(lab !== undefined && hasFile(replay) ? ["file"] : [])];
}

/** Why a part cannot have this label beside the others, and beside the members' names. An empty label stands for none. */
export function labelProblem(
  part: string,
  label: string,
  labels: PartLabels,
  parts: readonly string[],
  topology?: TopologyView,
): NameProblem | null {
  const given = Object.entries(topology?.names ?? {}).flatMap(([id, { full }]) => (id === part ? [] : full));
  const reserved = [...parts.filter((name) => !UNRESERVED.test(name)), ...given];
  return nameProblem(part, label, labels, reserved);
}

/** What a file should have instead, for the message that refuses it. */
export function expectedLabel(problem: NameProblem): string {
  if ("other" in problem) return `≠ ${problem.is === "repeated" ? "story.labels." : ""}${problem.other}`;
  return problem.is === "too-long" ? `length ≤ ${NAME_LENGTH_MAX}` : "printable text";
}

/** Leaves out the labels that a story file could not have, such as that of a member which joins after the story's end. */
export function withValidLabels<Story extends { readonly labels?: PartLabels | undefined }>(
  story: Story,
  replay: Replay,
): Story {
  if (story.labels === undefined) return story;
  const parts = labelledParts(replay);
  const labels: Record<string, string> = {};
  for (const part of parts) {
    const label = story.labels[part]?.trim() ?? "";
    if (label !== "" && labelProblem(part, label, labels, parts, replay.account.topology) === null)
      labels[part] = label;
  }
  return { ...story, labels };
}
