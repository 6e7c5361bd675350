import { useLanguage } from "../../i18n/use-text.ts";
import type { Props } from "./embed/dialog.tsx";
import { useWorld } from "../../playback/store/use.ts";

/** What the Embed dialog needs to know of the sandbox's run. */
export function useEmbedded(): Omit<Props, "link" | "onClose"> {
  const { lang, find, text } = useLanguage();
  const story = useWorld((world) => world.loadedStory && world.story);
  const told = useWorld((world) => world.loadedStory?.title?.[lang === "en" ? 0 : 1].replaceAll("\n", " "));
  const isEdited = useWorld((world) => world.isEdited === true);
  const title = told ?? find(`labstory.${story}`) ?? find(`story.${story}`) ?? text("app.title");
  return {
    site: new URL(".", location.href).href,
    lang,
    story,
    title,
    linkTitle: isEdited ? text("app.title") : title,
  };
}
