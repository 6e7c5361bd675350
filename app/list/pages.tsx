/**
 * The built pages as files, for `.ci/list.mjs`. Only `browser/` of this folder runs in a browser.
 *
 * A page holds its style and script, named in its policy by their hashes: it is drawn from one answer, and the 404 page at
 * whatever address it is served.
 */
import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { assert } from "../../engine/index.ts";
import type { Outcome, StoryOutcome } from "../../engine/outcomes.ts";
import { isStory, termOf, textOf, titleOf } from "./entry.ts";
import { Head } from "./head.tsx";
import { ListPage } from "./list-page.tsx";
import { Shapes } from "./picture.tsx";
import { CasePage, MissingPage, ScenesPage, UP } from "./story-pages.tsx";
import style from "./styles/page.css?inline";
import { CHINESE, ENGLISH, type Said } from "./words.tsx";

export interface Site {
  /** The text of its index.html. */
  readonly index: string;
  readonly script: string;
  /** How a policy names an inline source. */
  readonly hash: (source: string) => string;
}

/** For a story's page, whose policy is that of index.html. */
const STYLE_FILE = "stories/plain.css";

export function pagesOf(outcomes: readonly Outcome[], site: Site): ReadonlyMap<string, string> {
  const list = body(<ListPage outcomes={outcomes} />, "../");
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
        body(<MissingPage />),
      ),
    ],
    [`/${STYLE_FILE}`, style],
    ...outcomes.map((outcome): [string, string] => [
      `/story/${outcome.id}/index.html`,
      isStory(outcome)
        ? storyPage(site, outcome)
        : lightPage(site, tagsOf(outcome), body(<CasePage outcome={outcome} />)),
    ]),
  ]);
}

function lightPage({ index, script, hash }: Site, named: string, content: string): string {
  const policy = `default-src 'none'; base-uri 'none'; form-action 'none'; script-src ${hash(script)}; style-src ${hash(style)}; img-src data:`;
  const shared = index.match(/<(?:meta\s+name="(?:viewport|color-scheme)"|link\s+rel="icon")[^>]*>/g) ?? [];
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">
${shared.join("")}${named}
<style>${style}</style><script>${script}</script>
</head><body>${content}</body></html>
`;
}

function storyPage({ index }: Site, story: StoryOutcome): string {
  const changes: readonly (readonly [RegExp, string])[] = [
    [/<html/, `<html data-story="${story.id}"`],
    [/<title>[^<]*<\/title>/, tagsOf(story)],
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

function body(main: ReactNode, root = UP): string {
  return renderToStaticMarkup(
    <>
      <Head root={root} isList={root !== UP} />
      <Shapes />
      {main}
    </>,
  );
}

function tagsOf(outcome: Outcome): string {
  return tags((words) => titleOf(outcome, words), `${textOf(outcome, ENGLISH)} (${termOf(outcome, ENGLISH)})`);
}

function tags(title: Said, description: string): string {
  const [en, zh] = [ENGLISH, CHINESE].map((words) => `${title(words)} · Lockstep`);
  return renderToStaticMarkup(
    <>
      <title data-en={en} data-zh-cn={zh}>
        {en}
      </title>
      <meta name="description" content={description} />
      <meta property="og:type" content="website" />
      <meta property="og:site_name" content="Lockstep" />
      <meta property="og:title" content={title(ENGLISH)} />
      <meta property="og:description" content={description} />
      <meta name="twitter:card" content="summary" />
    </>,
  );
}
