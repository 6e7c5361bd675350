import type { Lang } from "../../i18n/lang.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { readFromSite } from "./site-files.ts";
import { standalonePage } from "./standalone-page.ts";

/** A file that plays the story offline, in an iframe and as a talk. Rejects if the site's `player/` cannot be loaded. */
export async function standaloneHtml(bundle: StoryBundle, { lang }: { readonly lang: Lang }): Promise<Blob> {
  const html = await standalonePage(bundle, lang, readFromSite);
  return new Blob([html], { type: "text/html" });
}
