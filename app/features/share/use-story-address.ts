import { useCallback } from "react";
import { divergenceOf, share } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { siteUrl, storyPath } from "../../shared/url/site.ts";
import { useAnswer } from "../../shared/ui/use-answer.ts";
import { WORDS } from "./messages.ts";

/** The short address of the sandbox's story, which has a preview in a chat; null once anything was changed. */
export function useStoryUrl(): { readonly label: string; readonly content: string } | null {
  const { lang } = useLanguage();
  const player = usePlayer();
  const id = useAnswer(useCallback(() => unchangedStory(player), [player]));
  return typeof id === "string" ? { label: WORDS[lang].story, content: siteUrl(storyPath(id, lang)) } : null;
}

async function unchangedStory(player: LivePlayback): Promise<string | null> {
  const { story: id, spec } = readWorld(player.world);
  const story = id === undefined ? undefined : (await import("../../playback/live/stories.ts")).storyNamed(id);
  if (story === undefined || share(spec, story.spec) !== spec) return null;
  const [run, own] = await Promise.all([player.recording(), player.callEngine((engine) => engine.perform(story))]);
  return run !== null && !(own instanceof Error) && divergenceOf(run.commands, own) === null ? story.id : null;
}
