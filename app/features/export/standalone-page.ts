/** Assembles one self-contained HTML file for a story. The page's download and `lockstep export` both use it. */
import { systemsOfStory } from "../../../engine/outcomes.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { blockPath, MANIFEST_PATH, type ReadPlayerFile } from "../../shared/player/files.ts";
import { blocksOf, chunksFor, type Manifest, type Packed, STORY_BLOCK } from "../../shared/player/manifest.ts";
import { packText } from "../../shared/player/packed.ts";
import { playerPage } from "../../shared/player/page.ts";

/** A file that would be larger leaves out its replay, and simulates the run when it is opened. */
const BYTES_MAX = 1_250_000;
const BYTES_MAX_WITH_PROGRAM = 2_000_000;

export async function standalonePage(bundle: StoryBundle, lang: Lang, read: ReadPlayerFile): Promise<string> {
  const manifest = (await read(MANIFEST_PATH)) as Manifest;
  const parts = systemsOfStory(bundle.story).map((system) => `system:${system}`);
  const chunks = chunksFor(manifest, (part) =>
    part === "control" ? "control" in bundle.story.script : parts.includes(part),
  );
  const readBlock = async (name: string) => [name, (await read(blockPath(name, manifest.version))) as Packed] as const;
  const inline = new Map(await Promise.all(blocksOf(manifest, chunks).map(readBlock)));
  const title = oneLine(localize(bundle.story.script.title, lang));
  const pageWith = async (story: Partial<StoryBundle>): Promise<string> => {
    // As base64, no caption can be mistaken for markup.
    inline.set(STORY_BLOCK, await packText(JSON.stringify(story)));
    return playerPage(manifest, { chunks, inline, title, lang, flag: "copy" });
  };
  const whole = await pageWith(bundle);
  const { replay: _, ...withoutReplay } = bundle;
  const max = bundle.story.spec.config.lab?.source ? BYTES_MAX_WITH_PROGRAM : BYTES_MAX;
  return new Blob([whole]).size <= max ? whole : await pageWith(withoutReplay);
}
