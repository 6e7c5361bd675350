/** The files of Learn and of the catalogue, for `scripts/build/catalogue.ts`. Only `search/` of this folder runs in a browser. */
import { renderToStaticMarkup } from "react-dom/server";
import { assert } from "../../../engine/index.ts";
import {
  type LearnInput,
  type Question,
  QUESTIONS,
  type RunOutcome,
  type StoryOutcome,
} from "../../../engine/api/catalogue.ts";
import type { StoryScript } from "../../../engine/api/replay.ts";
import { storyPath } from "../../shared/url/site.ts";
import { endCardPage } from "./landing/end-card.tsx";
import { indexFile } from "./search/index-files.ts";
import { aliasesOf } from "./case-search-text.ts";
import { casesPage } from "./cases-page.tsx";
import { compareEntries, comparePages, type Page } from "./compare/compare-pages.tsx";
import { doorPages } from "./landing/pages.tsx";
import { isCase, isStory } from "./entry.ts";
import { ListPage } from "./list-page.tsx";
import { type CatalogStrings, CHINESE, ENGLISH } from "./messages.tsx";
import { posterSubjectsFile, postersOf, previewsOf } from "./posters.ts";
import { QuestionPage, questionPath } from "./questions.tsx";
import { PageRow, Row } from "./rows.tsx";
import { sliderEntry } from "./sliders.tsx";
import { type Assets, assetFiles, body, type PageShell, staticPage } from "./static-page.tsx";
import { CasePage, MissingPage, ScenesPage, UP } from "./story-pages.tsx";
import style from "./styles/page.css?inline";
import { defaultImageTags, metas, questionTags, type Tags, tags, tagsOf } from "./tags.tsx";

/** URLs from the site's root. */
export interface Preloads {
  /** The files that a lesson's page requests together with its scripts. */
  readonly files: readonly string[];
  /** The page requests it as the last of those arrives. */
  readonly engine: string | undefined;
}

export interface SiteInput extends PageShell {
  /** The home page, if its scripts differ from those of `index`. */
  readonly home?: string;
  /** Only the list has it. */
  readonly searchScript: string;
  /** It replaces `script` in the pages that do not inline their assets. */
  readonly linkedScript: string;
  /** The site's public URL, if known. Files named `.png` then hold SVG, which the build converts. */
  readonly url?: string | undefined;
  /** By the path of a lesson's page. */
  readonly preloads?: ReadonlyMap<string, Preloads> | undefined;
}

const ASSETS: Assets = { style, path: "stories/plain" };

type SiteFile = [path: string, text: string];

const defaultPreviewOf = ({ url }: SiteInput): Tags => (url === undefined ? {} : defaultImageTags(url));

/** Learn, and the pages beside it that need no case to be run. */
export function learnFiles(input: LearnInput, site: SiteInput): SiteFile[] {
  const { lessons, cases } = input;
  const ids = [...lessons, ...cases].map(({ id }) => id);
  return [
    [
      "/stories/index.html",
      staticPage(site, ASSETS, {
        tags: tags(({ learn }) => learn, ENGLISH.about, ENGLISH, defaultPreviewOf(site)),
        content: body(<ListPage {...input} />, "../", "learn"),
        lateScript: site.searchScript,
      }),
    ],
    [
      "/404.html",
      staticPage(site, ASSETS, {
        tags: tags(({ noPage }) => noPage, ENGLISH.wayOn, ENGLISH, defaultPreviewOf(site)),
        content: body(<MissingPage root={site.url && new URL(site.url).pathname} ids={ids} />, UP),
      }),
    ],
    ...assetFiles(site.linkedScript, ASSETS),
    ...[...doorPages(lessons), endCardPage(lessons)].map((page) => staticPageOf(site, page)),
    ...QUESTIONS.flatMap((question) => [ENGLISH, CHINESE].map((strings) => questionPageOf(site, question, strings))),
    ...homeOf(site),
  ];
}

/** The cases and comparisons, and the part of the search index that needs every run. */
export async function catalogueFiles(
  outcomes: readonly RunOutcome[],
  sliders: readonly StoryScript[],
  site: SiteInput,
): Promise<SiteFile[]> {
  const cases = outcomes.filter(isCase);
  const scripts = outcomes.filter(isStory).map(({ script }) => script);
  const rows = [
    ...[...compareEntries(outcomes), ...sliders.map(sliderEntry)].map((page) => <PageRow key={page.id} page={page} />),
    ...cases.map((one) => (
      <Row
        key={one.id}
        outcome={one}
        axis={one.endsAt}
        aliases={[...aliasesOf(one.id, scripts), ...(one.errors ?? [])]}
      />
    )),
  ];
  return [
    indexFile("cases", renderToStaticMarkup(rows)),
    ...[...comparePages(outcomes), casesPage(cases)].map((page) => staticPageOf(site, page)),
    ...storyFiles(cases, site),
    await posterSubjectsFile(outcomes),
  ];
}

function staticPageOf(site: SiteInput, { path, root, title, description, main }: Page): SiteFile {
  return [
    `${path}index.html`,
    staticPage(site, ASSETS, {
      tags: tags(title, description, ENGLISH, defaultPreviewOf(site)),
      content: body(main, root, path.startsWith("/compare/") ? undefined : "learn"),
      root,
    }),
  ];
}

/** Each story's own pages and posters. */
export function storyFiles(outcomes: readonly RunOutcome[], site: SiteInput): SiteFile[] {
  return outcomes.flatMap((outcome) => [
    pageOf(site, outcome, ENGLISH),
    pageOf(site, outcome, CHINESE),
    ...postersOf(outcome),
    ...(site.url === undefined ? [] : previewsOf(outcome)),
  ]);
}

/** Link previews run no script and request no language, so each language has its own page. */
function pageOf(site: SiteInput, outcome: RunOutcome, strings: CatalogStrings): SiteFile {
  const named = tagsOf(outcome, strings, site.url);
  const path = storyPath(outcome.id, strings.sandbox.lang);
  const page = isStory(outcome)
    ? storyPage(site, outcome, named, path)
    : staticPage(site, ASSETS, { tags: named, content: body(<CasePage outcome={outcome} />, UP), root: UP });
  return fileOf(path, page, strings);
}

function questionPageOf(site: SiteInput, question: Question, strings: CatalogStrings): SiteFile {
  const path = questionPath(question) + (strings === CHINESE ? "zh.html" : "");
  const page = staticPage(site, ASSETS, {
    tags: questionTags(question, path, strings, site.url),
    content: body(<QuestionPage question={question} />, UP, "learn"),
    root: UP,
    usesSite: true,
  });
  return fileOf(path, page, strings);
}

function fileOf(path: string, page: string, { sandbox }: CatalogStrings): SiteFile {
  return [`/${path.replace(/\/$/, "/index.html")}`, page.replace('lang="en"', `lang="${sandbox.lang}"`)];
}

/** The home page has no `og:url`, which would strip the fragment from links to runs. */
function homeOf({ index, home = index, url }: SiteInput): SiteFile[] {
  if (url === undefined) return [];
  const preview = metas({ "og:title": "Lockstep", ...defaultImageTags(url) });
  return [["/index.html", home.replace(/<meta\s+property="og:image"[^>]*>/, () => preview)]];
}

function preloadTag(file: string): string {
  const kind = file.endsWith(".css") ? 'rel="preload" as="style"' : 'rel="modulepreload"';
  return `<link ${kind} crossorigin href="${UP}${file}">`;
}

function storyPage({ index, preloads }: SiteInput, story: StoryOutcome, named: string, path: string): string {
  const { files = [], engine } = preloads?.get(path) ?? {};
  const links = files.map(preloadTag).join("");
  const changes: readonly (readonly [RegExp, string])[] = [
    [/<html/, `<html data-story="${story.id}"${engine === undefined ? "" : ` data-engine="${engine}"`}`],
    [/<title>[^<]*<\/title>/, named],
    [/<\/head>/, `${links}<noscript><link rel="stylesheet" href="${UP}${ASSETS.path}.css"></noscript></head>`],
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
