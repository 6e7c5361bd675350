/** The title and meta tags of a static page, for search engines and link previews. */
import { renderToStaticMarkup } from "react-dom/server";
import { type Question, type RunOutcome } from "../../../engine/api/catalogue.ts";
import { topicAndTitle } from "../../i18n/messages.ts";
import { storyPath } from "../../shared/url/site.ts";
import { isStory, termOf, textOf, titleOf } from "./entry.ts";
import { type CatalogStrings, CHINESE, ENGLISH, type Translate } from "./messages.tsx";
import { previewPath, verdictOf } from "./posters.ts";

export function tagsOf(outcome: RunOutcome, own: CatalogStrings, url: string | undefined): string {
  const preview =
    url === undefined
      ? {}
      : {
          "og:url": url + storyPath(outcome.id, own.sandbox.lang),
          ...imageTags(url + previewPath(outcome, own), verdictOf(outcome, own)),
        };
  const title: Translate = (strings) =>
    isStory(outcome)
      ? topicAndTitle(outcome.script.topic, outcome.script.title, strings.sandbox.lang)
      : titleOf(outcome, strings);
  return tags(title, `${textOf(outcome, own)} (${termOf(outcome, own)})`, own, preview);
}

/** @param path the page's own path in this language, from the site's root */
export function questionTags(question: Question, path: string, own: CatalogStrings, url: string | undefined): string {
  const { title, answer, run } = question;
  // A slider has no preview image.
  const image = "story" in run ? imageTags(url + previewPath({ id: run.story }, own), own.of(title)) : {};
  const preview = url === undefined ? {} : { "og:url": url + path, ...image };
  return tags(({ of }) => of(title), own.of(answer), own, preview);
}

export type Tags = Readonly<Record<string, string>>;

/** For the pages that show no single run. The image is in `public/`. */
export function defaultImageTags(url: string): Tags {
  return imageTags(`${url}preview.png`, "Two clients both believe that they hold one lock.");
}

function imageTags(image: string, alt: string): Tags {
  return {
    "og:image": image,
    "og:image:width": "1200",
    "og:image:height": "630",
    "og:image:alt": alt,
    "twitter:card": "summary_large_image",
  };
}

export function tags(title: Translate, description: string, own = ENGLISH, more: Tags = {}): string {
  const [en, zh, shown] = [ENGLISH, CHINESE, own].map((strings) => `${title(strings)} · Lockstep`);
  const heading = renderToStaticMarkup(
    <title data-en={en} data-zh-cn={zh}>
      {shown}
    </title>,
  );
  const usual = {
    description,
    "og:type": "website",
    "og:site_name": "Lockstep",
    "og:locale": own === ENGLISH ? "en_US" : "zh_CN",
    "og:title": title(own),
    "og:description": description,
    "twitter:card": "summary",
  };
  return heading + metas({ ...usual, ...more });
}

export function metas(all: Tags): string {
  return renderToStaticMarkup(
    Object.entries(all).map(([name, content]) => (
      <meta key={name} {...(name.startsWith("og:") ? { property: name } : { name })} content={content} />
    )),
  );
}
