import type { ReactNode } from "react";
import { encodeLink } from "../../shared/link/link.ts";
import EmbedDialog, { type Props } from "../../features/share/embed/dialog.tsx";
import { siteUrl } from "../../shared/url/site.ts";
import type { ReplayPlayer } from "../../playback/replay/replay-player.ts";
import { callEngine } from "../../playback/engine/loader.ts";
import type { Words } from "../../views/story/strings.ts";

export async function embedDialog(player: ReplayPlayer, words: Words, onClose: () => void): Promise<ReactNode> {
  const { story, plot, state } = player;
  const moment = await callEngine((engine) => engine.momentOf(plot, state.replay.own, state.at));
  const fragment = await encodeLink({ ...moment, view: { story: story.id } });
  return (
    <EmbedDialog {...embedded(player, words)} link={fragment.ok ? `#${fragment.value}` : null} onClose={onClose} />
  );
}

export function embedded({ story, state }: ReplayPlayer, { lang, of }: Words): Omit<Props, "link" | "onClose"> {
  return {
    site: new URL(".", siteUrl("")).href,
    title: of(story.script.title).replaceAll("\n", " "),
    ...(state.replay.own.length > 0 && { linkTitle: "Lockstep" }),
    lang,
    story: story.id,
    scene: (state.chapter.scenes[state.scene]?.index ?? state.chapter.first) + 1,
  };
}
