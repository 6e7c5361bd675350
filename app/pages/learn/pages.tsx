/** The catalogue's files, for `scripts/build/catalogue.mjs`. Only `search/` of this folder runs in a browser. */
import { renderToStaticMarkup } from "react-dom/server";
import { assert } from "../../../engine/index.ts";
import type { RunOutcome, StoryOutcome } from "../../../engine/outcomes.ts";
import { type Question, QUESTIONS } from "../../../engine/questions.ts";
import { storyPath } from "../../shared/url/site.ts";
import { indexFile } from "./search/index-files.ts";
import { casesPage } from "./cases-page.tsx";
import { comparePages } from "./compare/compare-pages.tsx";
import { doorPages } from "./landing/pages.tsx";
import { isCase, isStory } from "./entry.ts";
import { ListPage } from "./list-page.tsx";
import { type CatalogStrings, CHINESE, ENGLISH } from "./messages.tsx";
import { postersOf, previewsOf } from "./posters.ts";
import { QuestionPage, questionPath } from "./questions.tsx";
import { Row } from "./rows.tsx";
import type { Slider } from "./sliders.tsx";
import { type Assets, assetFiles, body, type PageShell, staticPage } from "./static-page.tsx";
import { CasePage, MissingPage, ScenesPage, UP } from "./story-pages.tsx";
import style from "./styles/page.css?inline";
import { defaultImageTags, metas, questionTags, tags, tagsOf } from "./tags.tsx";

export interface SiteInput extends PageShell {
  /** The home page, if its scripts differ from those of `index`. */
  readonly home?: string;
  /** Only the list has it. */
  readonly searchScript: string;
  /** It replaces `script` in the pages that do not inline their assets. */
  readonly linkedScript: string;
  /** The site's public URL, if known. Files named `.png` then hold SVG, which the build converts. */
  readonly url?: string | undefined;
}

const ASSETS: Assets = { style, path: "stories/plain" };

export function pagesOf(
  outcomes: readonly RunOutcome[],
  sliders: readonly Slider[],
  site: SiteInput,
): ReadonlyMap<string, string> {
  const cases = outcomes.filter(isCase);
  const caseRows = cases.map((one) => <Row key={one.id} outcome={one} axis={one.endsAt} />);
  const list = body(<ListPage outcomes={outcomes} sliders={sliders} />, "../", "learn");
  const preview = site.url === undefined ? {} : defaultImageTags(site.url);
  return new Map([
    [
      "/stories/index.html",
      staticPage(site, ASSETS, {
        tags: tags(({ learn }) => learn, ENGLISH.about, ENGLISH, preview),
        content: list,
        lateScript: site.searchScript,
      }),
    ],
    [
      "/404.html",
      staticPage(site, ASSETS, {
        tags: tags(({ noPage }) => noPage, ENGLISH.wayOn, ENGLISH, preview),
        content: body(
          <MissingPage root={site.url && new URL(site.url).pathname} ids={outcomes.map(({ id }) => id)} />,
          UP,
        ),
      }),
    ],
    indexFile("cases", renderToStaticMarkup(caseRows)),
    ...assetFiles(site.linkedScript, ASSETS),
    ...[...comparePages(outcomes), ...doorPages(outcomes), casesPage(cases)].map(
      ({ path, root, title, description, main }): [string, string] => [
        `${path}index.html`,
        staticPage(site, ASSETS, {
          tags: tags(title, description, ENGLISH, preview),
          content: body(main, root, path.startsWith("/compare/") ? undefined : "learn"),
          root,
        }),
      ],
    ),
    ...storyPagesOf(outcomes, site),
    ...QUESTIONS.flatMap((question) => [ENGLISH, CHINESE].map((strings) => questionPageOf(site, question, strings))),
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
    : staticPage(site, ASSETS, { tags: named, content: body(<CasePage outcome={outcome} />, UP), root: UP });
  return fileOf(storyPath(outcome.id, strings.sandbox.lang), page, strings);
}

function questionPageOf(site: SiteInput, question: Question, strings: CatalogStrings): [string, string] {
  const path = questionPath(question) + (strings === CHINESE ? "zh.html" : "");
  const page = staticPage(site, ASSETS, {
    tags: questionTags(question, path, strings, site.url),
    content: body(<QuestionPage question={question} />, UP, "learn"),
    root: UP,
    usesSite: true,
  });
  return fileOf(path, page, strings);
}

function fileOf(path: string, page: string, { sandbox }: CatalogStrings): [string, string] {
  return [`/${path.replace(/\/$/, "/index.html")}`, page.replace('lang="en"', `lang="${sandbox.lang}"`)];
}

/** The home page has no `og:url`, which would strip the fragment from links to runs. */
function homeOf({ index, home = index, url }: SiteInput): [string, string][] {
  if (url === undefined) return [];
  const preview = metas({ "og:title": "Lockstep", ...defaultImageTags(url) });
  return [["/index.html", home.replace(/<meta\s+property="og:image"[^>]*>/, () => preview)]];
}

function storyPage({ index }: SiteInput, story: StoryOutcome, named: string): string {
  const changes: readonly (readonly [RegExp, string])[] = [
    [/<html/, `<html data-story="${story.id}"`],
    [/<title>[^<]*<\/title>/, named],
    [/<\/head>/, `<noscript><link rel="stylesheet" href="${UP}${ASSETS.path}.css"></noscript></head>`],
    [/<\/body>/, `<noscript>${body(<ScenesPage story={story} />, UP)}</noscript></body>`],
  ];
  const bare = index
    .replaceAll(/<meta\s+(?:name|property)="(?:description|og:|twitter:)[^>]*>|<noscript>.*?<\/noscript>/gs, "")
    .replaceAll(/(src|href)="\.\//g, `$1="${UP}`);
  return changes.reduce((html, [place, text]) => {
    assert(place.test(html), `index.html has ${place.source}`);
    return html.replace(place, () => text);
  }, bare);
}

export { posterSubjectsFile } from "./posters.ts";
