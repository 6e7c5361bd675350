/** Makes another future of the run that is shown, and has the two compared. Fetched with the first such question. */
import { type Coordinator, divergenceOf, FILE_LIMITS, type Micros, type Recording } from "../../../engine/index.ts";
import { patchWorld, readWorld } from "../store/worlds.ts";
import type { Host } from "./host.ts";

type Studio = Required<Coordinator>;

export async function whatIf(player: Host, change: Micros | string): Promise<void> {
  const { key } = player.line;
  const run = await player.recording();
  if (run === null) return;
  const { headAt, recordEndsAt: at = headAt, story } = readWorld(player.world);
  const made = await player
    .compute(async (engine) => {
      const commands = await (typeof change === "string"
        ? ofStory(engine, run, story, change)
        : without(engine, run, change));
      return await engine.retell({ spec: run.spec, commands, at, eventsMax: FILE_LIMITS.events });
    })
    .catch((error: unknown) => player.reportError(error));
  if (made === undefined) return;
  const { name, futures = [] } = (await player.recording()) ?? {};
  if (made === null || key !== player.line.key) return;
  const known = futures.findIndex(({ commands }) => divergenceOf(commands, made.commands) === null);
  if (known < 0) await player.setBranches({ name, futures: [...futures, { commands: made.commands, n: made.n, at }] });
  patchWorld(player.world, { compared: known < 0 ? futures.length : known });
}

async function without(engine: Studio, { spec, commands }: Recording, at: Micros) {
  const marked = await engine.markMessages(spec, commands);
  return marked.map((told) =>
    told.at === at && told.command.type !== "outside" ? { at, command: told.command, skipped: true } : told,
  );
}

async function ofStory(engine: Studio, { spec, commands }: Recording, id: string | undefined, future: string) {
  const { storyNamed, loadStory } = await import("./stories.ts");
  const story = storyNamed(id);
  return story === undefined ? commands : await engine.perform({ ...loadStory(story, future).plot, spec });
}
