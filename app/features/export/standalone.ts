import type { Lang } from "../../i18n/lang.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { loadPlayerFile, MANIFEST_PATH } from "../../shared/player/files.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { standalonePage } from "./standalone-page.ts";

/** A file that plays the story offline, in an iframe and as a talk. Rejects if the site's `player/` cannot be loaded. */
export async function standaloneHtml(bundle: StoryBundle, { lang }: { readonly lang: Lang }): Promise<Blob> {
  // A cached manifest could name the files of an earlier deployment.
  const urlOf = (path: string): string => siteUrl(path === MANIFEST_PATH ? `${path}?t=${Date.now()}` : path);
  const html = await standalonePage(bundle, lang, (path) => loadPlayerFile(path, urlOf(path)));
  return new Blob([html], { type: "text/html" });
}
