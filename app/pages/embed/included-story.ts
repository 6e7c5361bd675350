/** The story inside a standalone file. It replaces the list of built-in stories (`virtual:stories`). */
import { plotOf } from "../../../engine/api/replay.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { type Packed, STORY_BLOCK } from "../../shared/player/manifest.ts";
import { inlineBlock } from "../../shared/player/packed.ts";
import { loadSliderViews } from "../../views/slider/lazy.ts";
import { loadViewsFor } from "../../views/story/lazy-views.ts";

/** The loader in `unpack.ts` lends its decompressor, so that the main block needs none. */
declare const lockstepRuntime: { unpackText(block: Packed): string };

const block = inlineBlock(`./${STORY_BLOCK}`);
/** The file has no replay if that would make it too large. */
const bundle: (Omit<StoryBundle, "replay"> & Partial<StoryBundle>) | null =
  block && JSON.parse(lockstepRuntime.unpackText(block));

export const INCLUDED_STORY = bundle && {
  id: bundle.story.id,
  title: bundle.story.script.title,
  /** The language that the author exported, which the URL can override. */
  lang: document.documentElement.lang === "en" ? ("en" as const) : ("zh-CN" as const),
  load: async (): Promise<{ readonly default: StoryBundle }> => {
    const [replay] = await Promise.all([
      bundle.replay ?? computeOnWorker((engine) => engine.recordReplay(plotOf(bundle.story), [])),
      loadViewsFor(bundle.story),
      bundle.story.script.control && loadSliderViews(),
    ]);
    return { default: { ...bundle, replay, isSelfHosted: bundle.own !== undefined } };
  },
};
