import type { ReactNode } from "react";
import { setLang } from "../../i18n/use-text.ts";
import { Copyable } from "../../features/share/share-dialog.tsx";
import { encodeLink } from "../../shared/link/link.ts";
import { Save } from "../../features/share/save.tsx";
import { ofStory } from "../../features/share/source.ts";
import { EmbedButton } from "../../features/share/embed/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { siteUrl, storyPath } from "../../shared/url/site.ts";
import { embedded } from "./embed.tsx";
import type { ReplayPlayer } from "../../playback/replay/replay-player.ts";
import { callEngine } from "../../playback/engine/loader.ts";
import type { Words } from "../../views/story/strings.ts";

/** The story's address, and the link that replays the moment shown. */
export async function shareDialog(player: ReplayPlayer, words: Words, onClose: () => void): Promise<ReactNode> {
  const { story, plot, state } = player;
  const [moment] = await Promise.all([
    callEngine((engine) => engine.momentOf(plot, state.replay.own, state.at)),
    setLang(words.lang),
  ]);
  const fragment = await encodeLink({ ...moment, view: { story: story.id } });
  const link = fragment.ok ? siteUrl(`#${fragment.value}`) : null;
  const isUnchanged = state.replay.own.length === 0;
  return (
    <Dialog title={words.share} close={words.close} onClose={onClose}>
      <Copyable label={words.shareStory} content={siteUrl(storyPath(story.id, words.lang))} chosen={isUnchanged} />
      {link === null ? null : <Copyable label={words.shareMoment} content={link} chosen={!isUnchanged} />}
      <EmbedButton {...embedded(player, words)} link={link} />
      <Save source={ofStory(player, moment)} />
    </Dialog>
  );
}
