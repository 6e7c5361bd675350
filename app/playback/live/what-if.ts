/** Creates a "What if" branch of the current run, and opens the comparison. Loaded on first use. */
import { type Coordinator, divergenceOf, FILE_LIMITS, type Micros, type RunRecording } from "../../../engine/index.ts";
import { patchRunState, readRunState } from "../store/run-state.ts";
import type { PlayerInternals } from "./host.ts";

type FullCoordinator = Required<Coordinator>;

export async function whatIf(player: PlayerInternals, change: Micros | string): Promise<void> {
  const { key } = player.connection;
  const run = await player.recording();
  if (run === null) return;
  const { headAt, recordEndsAt: at = headAt, story } = readRunState(player.runId);
  const made = await player
    .compute(async (engine) => {
      const commands = await (typeof change === "string"
        ? ofStory(engine, run, story, change)
        : without(engine, run, change));
      return await engine.rerunCommands({ spec: run.spec, commands, at, eventsMax: FILE_LIMITS.events });
    })
    .catch((error: unknown) => player.reportError(error));
  if (made === undefined) return;
  const { name, futures: others = [] } = (await player.recording()) ?? {};
  if (made === null || key !== player.connection.key) return;
  const known = others.findIndex(({ commands }) => divergenceOf(commands, made.commands) === null);
  if (known < 0) await player.setBranches({ name, futures: [...others, { commands: made.commands, n: made.n, at }] });
  patchRunState(player.runId, { compared: known < 0 ? others.length : known });
}

async function without(engine: FullCoordinator, { spec, commands }: RunRecording, at: Micros) {
  const marked = await engine.markMessages(spec, commands);
  return marked.map((recorded) =>
    recorded.at === at && recorded.command.type !== "outside"
      ? { at, command: recorded.command, skipped: true }
      : recorded,
  );
}

async function ofStory(
  engine: FullCoordinator,
  { spec, commands }: RunRecording,
  id: string | undefined,
  branch: string,
) {
  const { storyNamed, loadStory } = await import("./stories.ts");
  const story = storyNamed(id);
  return story === undefined ? commands : await engine.commandsOf({ ...loadStory(story, branch).plot, spec });
}
