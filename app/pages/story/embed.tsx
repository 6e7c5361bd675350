import type { ReactNode } from "react";
import { encodeLink } from "../../shared/link/link.ts";
import EmbedDialog, { type Props } from "../../features/share/embed/dialog.tsx";
import { siteAddress } from "../../shared/url/site.ts";
import type { Narrator } from "../../playback/replay/replay-player.ts";
import { askStudio } from "../../playback/engine/shared.ts";
import type { Words } from "../../views/story/strings.ts";

export async function embedDialog(narrator: Narrator, words: Words, onClose: () => void): Promise<ReactNode> {
  const { story, plot, state } = narrator;
  const moment = await askStudio((studio) => studio.momentOf(plot, state.film.own, state.at));
  const fragment = await encodeLink({ ...moment, view: { story: story.id } });
  return (
    <EmbedDialog {...embedded(narrator, words)} link={fragment.ok ? `#${fragment.value}` : null} onClose={onClose} />
  );
}

export function embedded({ story, state }: Narrator, { lang, of }: Words): Omit<Props, "link" | "onClose"> {
  return {
    site: new URL(".", siteAddress("")).href,
    title: of(story.script.title).replaceAll("\n", " "),
    ...(state.film.own.length > 0 && { linkTitle: "Lockstep" }),
    lang,
    story: story.id,
    scene: (state.chapter.scenes[state.scene]?.index ?? state.chapter.first) + 1,
  };
}
