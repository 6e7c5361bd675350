/** Assembles one self-contained HTML file for a story. The page's download and `lockstep export` both use it. */
import { systemsOfStory } from "../../../engine/api/catalogue.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { blockPath, MANIFEST_PATH, type ReadPlayerFile } from "../../shared/player/files.ts";
import { blocksOf, chunksFor, type Manifest, type Packed, STORY_BLOCK } from "../../shared/player/manifest.ts";
import { packText } from "../../shared/player/packed.ts";
import { playerPage } from "../../shared/player/page.ts";

/** A file that would be larger leaves out its replay, and simulates the run when it is opened. */
export const STANDALONE_BYTES_MAX = 1_500_000;
const BYTES_MAX_WITH_PROGRAM = 2_000_000;

export async function standalonePage(bundle: StoryBundle, lang: Lang, read: ReadPlayerFile): Promise<string> {
  const pageWith = await pageAssembler(bundle, lang, read);
  const whole = await pageWith(bundle);
  const { replay: _, ...withoutReplay } = bundle;
  const max = bundle.story.spec.config.lab?.source ? BYTES_MAX_WITH_PROGRAM : STANDALONE_BYTES_MAX;
  return new Blob([whole]).size <= max ? whole : await pageWith(withoutReplay);
}

/** Reads the blocks that the story needs, and returns a function that writes the page around a part of its bundle. */
export async function pageAssembler(
  bundle: StoryBundle,
  lang: Lang,
  read: ReadPlayerFile,
): Promise<(story: Partial<StoryBundle>) => Promise<string>> {
  const manifest = (await read(MANIFEST_PATH)) as Manifest;
  const parts = systemsOfStory(bundle.story).map((system) => `system:${system}`);
  const chunks = chunksFor(manifest, (part) =>
    part === "control" ? "control" in bundle.story.script : parts.includes(part),
  );
  const readBlock = async (name: string) => [name, (await read(blockPath(name, manifest.version))) as Packed] as const;
  const inline = new Map(await Promise.all(blocksOf(manifest, chunks).map(readBlock)));
  const title = oneLine(localize(bundle.story.script.title, lang));
  return async (story) => {
    // As base64, no caption can be mistaken for markup.
    inline.set(STORY_BLOCK, await packText(JSON.stringify(story)));
    return playerPage(manifest, { chunks, inline, title, lang, flag: "copy" });
  };
}
