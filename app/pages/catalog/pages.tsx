/** The catalogue's files, for `scripts/build/catalogue.mjs`. Only `browser/` of this folder runs in a browser. */
import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { assert } from "../../../engine/index.ts";
import type { Outcome, StoryOutcome } from "../../../engine/outcomes.ts";
import { storyPath } from "../../shared/url/site.ts";
import { comparePages } from "./compare/compare-pages.tsx";
import { isStory } from "./entry.ts";
import { Head } from "./head.tsx";
import { ListPage } from "./list-page.tsx";
import { Shapes } from "./picture.tsx";
import { postersOf, previewsOf } from "./posters.ts";
import { CasePage, MissingPage, ScenesPage, UP } from "./story-pages.tsx";
import style from "./styles/page.css?inline";
import { metas, pictureTags, tags, tagsOf } from "./tags.tsx";
import { CHINESE, ENGLISH, type Words } from "./words.tsx";

export interface Site {
  /** The text of its index.html. */
  readonly index: string;
  readonly script: string;
  /** How a policy names an inline source. */
  readonly hash: (source: string) => string;
  /** Its address, where that is known. The files named `.png` then hold the SVG that they are to be made of. */
  readonly url?: string | undefined;
}

const STYLE_FILE = "stories/plain.css";
const SCRIPT_FILE = "stories/plain.js";

export function pagesOf(outcomes: readonly Outcome[], site: Site): ReadonlyMap<string, string> {
  const list = body(<ListPage outcomes={outcomes} />, "../", true);
  return new Map([
    [
      "/stories/index.html",
      lightPage(
        site,
        tags(({ view }) => view.stories, ENGLISH.about),
        list,
      ),
    ],
    [
      "/404.html",
      lightPage(
        site,
        tags(({ noPage }) => noPage, ENGLISH.wayOn),
        body(<MissingPage root={site.url && new URL(site.url).pathname} />),
      ),
    ],
    [`/${STYLE_FILE}`, style],
    [`/${SCRIPT_FILE}`, site.script],
    ...comparePages(outcomes).map(({ path, root, title, description, main }): [string, string] => [
      `${path}index.html`,
      lightPage(site, tags(title, description), body(main, root), root),
    ]),
    ...outcomes.flatMap((outcome) => [
      pageOf(site, outcome, ENGLISH),
      pageOf(site, outcome, CHINESE),
      ...postersOf(outcome),
      ...(site.url === undefined ? [] : previewsOf(outcome)),
    ]),
    ...homeOf(site, outcomes),
  ]);
}

/** A chat runs no script and names no language, so each language has a page of its own. */
function pageOf(site: Site, outcome: Outcome, words: Words): [string, string] {
  const named = tagsOf(outcome, words, site.url);
  const page = isStory(outcome)
    ? storyPage(site, outcome, named)
    : lightPage(site, named, body(<CasePage outcome={outcome} />), UP);
  return [
    `/${storyPath(outcome.id, words.sandbox.lang).replace(/\/$/, "/index.html")}`,
    page.replace('lang="en"', `lang="${words.sandbox.lang}"`),
  ];
}

/** The site's own address shows the first story. Links of runs lead there too, so it has no `og:url` to cut them short. */
function homeOf({ index, url }: Site, outcomes: readonly Outcome[]): [string, string][] {
  const first = outcomes.find(isStory);
  if (url === undefined || first === undefined) return [];
  const preview = metas({ "og:title": "Lockstep", ...pictureTags(first, ENGLISH, url) });
  return [["/index.html", index.replace("</head>", () => `${preview}</head>`)]];
}

/**
 * @param root the relative path to the shared style and script. Without it they are inlined: the list renders from a
 * single response, and the 404 page is served at any depth.
 */
function lightPage({ index, script, hash }: Site, named: string, content: string, root?: string): string {
  const source = (inline: string): string => (root === undefined ? hash(inline) : "'self'");
  const assets =
    root === undefined
      ? `<style>${style}</style><script>${script}</script>`
      : `<link rel="stylesheet" href="${root}${STYLE_FILE}"><script src="${root}${SCRIPT_FILE}"></script>`;
  const policy = `default-src 'none'; base-uri 'none'; form-action 'none'; script-src ${source(script)}; style-src ${source(style)}; img-src data:`;
  const shared = index.match(/<(?:meta\s+name="(?:viewport|color-scheme)"|link\s+rel="icon")[^>]*>/g) ?? [];
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">
${shared.join("")}${named}
${assets}
</head><body>${content}</body></html>
`;
}

function storyPage({ index }: Site, story: StoryOutcome, named: string): string {
  const changes: readonly (readonly [RegExp, string])[] = [
    [/<html/, `<html data-story="${story.id}"`],
    [/<title>[^<]*<\/title>/, named],
    [/<\/head>/, `<noscript><link rel="stylesheet" href="${UP}${STYLE_FILE}"></noscript></head>`],
    [/<\/body>/, `<noscript>${body(<ScenesPage story={story} />)}</noscript></body>`],
  ];
  const bare = index
    .replaceAll(/<meta\s+(?:name|property)="(?:description|og:|twitter:)[^>]*>|<noscript>.*?<\/noscript>/gs, "")
    .replaceAll(/(src|href)="\.\//g, `$1="${UP}`);
  return changes.reduce((html, [place, text]) => {
    assert(place.test(html), `index.html has ${place.source}`);
    return html.replace(place, () => text);
  }, bare);
}

function body(main: ReactNode, root = UP, isList = false): string {
  return renderToStaticMarkup(
    <>
      <Head root={root} isList={isList} />
      <Shapes />
      {main}
    </>,
  );
}
