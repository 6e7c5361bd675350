/** The catalogue's files, for `scripts/build/catalogue.mjs`. Only `browser/` of this folder runs in a browser. */
import type { ComponentProps, ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { assert } from "../../../engine/index.ts";
import type { RunOutcome, StoryOutcome } from "../../../engine/outcomes.ts";
import { storyPath } from "../../shared/url/site.ts";
import { HEADER_MESSAGES } from "../../views/header/messages.ts";
import { SiteHeader } from "../../views/header/site-header.tsx";
import { comparePages } from "./compare/compare-pages.tsx";
import { doorPages } from "./doors/door-pages.tsx";
import { isStory } from "./entry.ts";
import { ListPage } from "./list-page.tsx";
import { Bilingual, type CatalogStrings, CHINESE, ENGLISH } from "./messages.tsx";
import { postersOf, previewsOf } from "./posters.ts";
import { CasePage, MissingPage, ScenesPage, UP } from "./story-pages.tsx";
import style from "./styles/page.css?inline";
import { defaultImageTags, metas, tags, tagsOf } from "./tags.tsx";
import { Shapes } from "./thumbnail.tsx";

export interface SiteInput {
  readonly index: string;
  /** A link tag that contains the icon. */
  readonly icon: string;
  readonly script: string;
  /** Only the list has it. */
  readonly searchScript: string;
  /** Returns the Content-Security-Policy hash of an inline script or style. */
  readonly hash: (source: string) => string;
  /** The site's public URL, if known. Files named `.png` then hold SVG, which the build converts. */
  readonly url?: string | undefined;
}

const STYLE_FILE = "stories/plain.css";
const SCRIPT_FILE = "stories/plain.js";

export function pagesOf(outcomes: readonly RunOutcome[], site: SiteInput): ReadonlyMap<string, string> {
  const list = body(<ListPage outcomes={outcomes} />, "../", true);
  const preview = site.url === undefined ? {} : defaultImageTags(site.url);
  return new Map([
    [
      "/stories/index.html",
      staticPage(
        site,
        tags(({ learn }) => learn, ENGLISH.about, ENGLISH, preview),
        list,
      ),
    ],
    [
      "/404.html",
      staticPage(
        site,
        tags(({ noPage }) => noPage, ENGLISH.wayOn, ENGLISH, preview),
        body(<MissingPage root={site.url && new URL(site.url).pathname} ids={outcomes.map(({ id }) => id)} />),
      ),
    ],
    [`/${STYLE_FILE}`, style],
    [`/${SCRIPT_FILE}`, site.script],
    ...[...comparePages(outcomes), ...doorPages(outcomes)].map(
      ({ path, root, title, description, main }): [string, string] => [
        `${path}index.html`,
        staticPage(
          site,
          tags(title, description, ENGLISH, preview),
          body(main, root, path.startsWith("/stories/")),
          root,
        ),
      ],
    ),
    ...storyPagesOf(outcomes, site),
    ...homeOf(site),
  ]);
}

/** Each story's own pages and posters. */
export function storyPagesOf(outcomes: readonly RunOutcome[], site: SiteInput): ReadonlyMap<string, string> {
  return new Map(
    outcomes.flatMap((outcome) => [
      pageOf(site, outcome, ENGLISH),
      pageOf(site, outcome, CHINESE),
      ...postersOf(outcome),
      ...(site.url === undefined ? [] : previewsOf(outcome)),
    ]),
  );
}

/** Link previews run no script and request no language, so each language has its own page. */
function pageOf(site: SiteInput, outcome: RunOutcome, strings: CatalogStrings): [string, string] {
  const named = tagsOf(outcome, strings, site.url);
  const page = isStory(outcome)
    ? storyPage(site, outcome, named)
    : staticPage(site, named, body(<CasePage outcome={outcome} />), UP);
  return [
    `/${storyPath(outcome.id, strings.sandbox.lang).replace(/\/$/, "/index.html")}`,
    page.replace('lang="en"', `lang="${strings.sandbox.lang}"`),
  ];
}

/** The home page has no `og:url`, which would strip the fragment from links to runs. */
function homeOf({ index, url }: SiteInput): [string, string][] {
  if (url === undefined) return [];
  const preview = metas({ "og:title": "Lockstep", ...defaultImageTags(url) });
  return [["/index.html", index.replace(/<meta\s+property="og:image"[^>]*>/, () => preview)]];
}

/**
 * @param root the relative path to the shared style and script. Without it they are inlined: the list renders from a
 * single response, and the 404 page is served at any depth.
 */
function staticPage(site: SiteInput, named: string, content: string, root?: string): string {
  const { index, icon, script, searchScript, hash } = site;
  const late = content.includes('id="index"') ? [searchScript] : [];
  const source = (inline: string): string => (root === undefined ? hash(inline) : "'self'");
  const icons = `<link rel="icon" href="${root}icon.svg"><link rel="apple-touch-icon" href="${root}apple-touch-icon.png">`;
  const assets =
    root === undefined
      ? `${icon}<style>${style}</style><script>${script}</script>`
      : `${icons}<link rel="stylesheet" href="${root}${STYLE_FILE}"><script src="${root}${SCRIPT_FILE}"></script>`;
  const policy = `default-src 'none'; base-uri 'none'; form-action 'none'; script-src ${[source(script), ...late.map(hash)].join(" ")}; style-src ${source(style)}; img-src 'self' data:`;
  const shared = index.match(/<meta\s+name="(?:viewport|color-scheme)"[^>]*>/g) ?? [];
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">
${shared.join("")}${named}
${assets}
</head><body>${content}${late.map((text) => `<script>${text}</script>`).join("")}</body></html>
`;
}

function storyPage({ index }: SiteInput, story: StoryOutcome, named: string): string {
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

function body(main: ReactNode, root = UP, isLearn = false): string {
  return renderToStaticMarkup(
    <>
      <Head root={root} isLearn={isLearn} />
      <Shapes />
      {main}
    </>,
  );
}

const bilingualWord: ComponentProps<typeof SiteHeader>["word"] = (key) => (
  <Bilingual render={({ sandbox }) => HEADER_MESSAGES[sandbox.lang][key]} />
);

/** Without JavaScript, the URL fragment selects the language. */
function Head({ root, isLearn }: { readonly root: string; readonly isLearn: boolean }) {
  const language = (
    <>
      <a href="#zh" lang="zh-CN">
        {HEADER_MESSAGES.en.other}
      </a>
      <a href="#top" lang="en">
        {HEADER_MESSAGES["zh-CN"].other}
      </a>
    </>
  );
  return (
    <>
      <SiteHeader
        id="zh"
        current={isLearn ? "learn" : undefined}
        word={bilingualWord}
        urlOf={(path) => root + path}
        language={language}
      />
      <p className="no-language" role="status" hidden>
        <Bilingual render={({ view }) => view.noLanguage("…")} />
      </p>
    </>
  );
}
