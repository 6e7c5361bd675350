/** Starts runs of a user's program in the sandbox. */
import { present, type RunSpec } from "../../../../engine/index.ts";
import { backingSystemOf, type LabConfig } from "../../../../engine/api/lock-labs.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { prepareProgram } from "../../failures/program.ts";
import { prefersStill } from "../../../shared/ui/use-media.ts";
import { drafts } from "./drafts.ts";

const FILES = import.meta.glob<string>("../../../../engine/labs/own/starting-points/*.txt", {
  query: "?raw",
  import: "default",
  eager: true,
});

export const STARTING_IDS = [
  "etcd-buggy",
  "etcd-fixed",
  "redis-buggy",
  "redis-fixed",
  "node-redis",
  "redlock",
  "redis-semaphore",
  "pg",
] as const;
export type StartingId = (typeof STARTING_IDS)[number];

export const STARTING_POINTS: ReadonlyMap<string, string> = new Map(
  STARTING_IDS.map((id) => [id, present(FILES[`../../../../engine/labs/own/starting-points/${id}.txt`], id)]),
);

/** The other systems have no client library here. Like etcd, they give out fencing tokens. */
export function nearestTo({ system, variant }: LabConfig): StartingId {
  if (system === "redlock") return "redlock";
  if (system === "redisson") return "redis-semaphore";
  if (backingSystemOf(system) === "postgres") return "pg";
  const isFixed = variant === "mended" || variant === "counted";
  if (backingSystemOf(system) === "redis") return isFixed ? "redis-fixed" : "redis-buggy";
  return "etcd-buggy";
}

export async function play(player: LivePlayback, spec: RunSpec): Promise<void> {
  if (!(await player.restart(spec))) return;
  // No client moves during the servers' warm-up.
  await player.runTo(spec.config.lab?.warmUp ?? 0);
  if (!prefersStill()) player.play();
}

/**
 * @param from the built-in lab on screen, a starting point's id, or an empty text for the user's latest draft
 * @param isWanted false once the user has gone elsewhere
 */
export async function openEditor(
  player: LivePlayback,
  from: string | LabConfig,
  isWanted: () => boolean,
): Promise<void> {
  const id = typeof from === "string" ? from : nearestTo(from);
  if (id !== "" && !STARTING_POINTS.has(id)) player.report({ kind: "parameter", name: "edit", value: id.slice(0, 40) });
  const starting = present(STARTING_POINTS.get(id) ?? STARTING_POINTS.get(STARTING_IDS[0]), "a starting point");
  const draft = from === "" ? drafts.list()[0] : undefined;
  const canResume = draft !== undefined && "spec" in (await prepareProgram(draft.ran));
  const text = canResume ? draft.ran : starting;
  const prepared = await prepareProgram(text);
  if ("untested" in prepared) throw new Error(prepared.untested);
  if (!isWanted()) return;
  drafts.show(draft);
  drafts.setRan(text);
  player.setSpeed(1);
  await play(player, prepared.spec);
}
