import type { ReactNode } from "react";
import { encodeLink } from "../player/link.ts";
import EmbedDialog, { type Props } from "../snippet/dialog.tsx";
import { siteAddress } from "./addresses.ts";
import type { Narrator } from "./narrator.ts";
import { askStudio } from "./studio.ts";
import type { Words } from "./words.ts";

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
