/** The manual's files under `docs/`, for `scripts/build/manual.ts`. */
import { indexFile, type ManualEntry } from "../search/index-files.ts";
import { Bilingual, CHINESE, ENGLISH } from "../messages.tsx";
import { type Assets, assetFiles, body, type PageShell, staticPage } from "../static-page.tsx";
import style from "../styles/manual.css?inline";
import { tags } from "../tags.tsx";
import { renderMarkdown } from "./markdown.ts";
import { groupsOf, type ManualGroup, type ManualPage, manualPageOf } from "./outline.ts";
import { rootFrom } from "./paths.ts";

const ASSETS: Assets = { style, path: "docs/manual" };
/** A search should prefer the stories to the manual, and a task to the details. */
const WEIGHTS: Readonly<Record<string, number>> = { guides: 1, reference: 0.6, internals: 0.2 };

/** @param sources the Markdown, by its path in the repository */
export function manualOf(sources: ReadonlyMap<string, string>, shell: PageShell): ReadonlyMap<string, string> {
  const pages = Array.from(sources, ([file, markdown]) => manualPageOf(file, markdown));
  const groups = groupsOf(pages);
  return new Map([
    ...assetFiles(shell.script, ASSETS),
    indexFile("docs", pages.flatMap(entriesOf)),
    ...pages.map((page): [string, string] => {
      const root = rootFrom(page.path);
      return [
        `/${page.path}index.html`,
        staticPage(shell, ASSETS, {
          tags: tags(() => page.title, page.sections[0]?.lead ?? ""),
          content: body(<Manual page={page} groups={groups} root={root} />, root, "docs"),
          root,
          usesSite: true,
        }),
      ];
    }),
  ]);
}

function entriesOf({ path, title: page, sections }: ManualPage): ManualEntry[] {
  const weight = WEIGHTS[path.split("/")[1] ?? ""];
  if (weight === undefined) return [];
  return sections.flatMap(({ title, anchor, lead, text, definitions }) => [
    {
      path,
      anchor,
      title: anchor === "" ? page : `${page} › ${title}`,
      lead,
      weight,
      words: [...new Set(text.toLowerCase().match(/[\p{L}\d][\p{L}\d.]*[\p{L}\d]/gu))].join(" "),
    },
    ...definitions.map(([term, english, chinese]) => ({
      path,
      anchor,
      title: term,
      lead: english,
      chineseLead: chinese,
      weight,
      words: `${english} ${chinese}`,
    })),
  ]);
}

interface Props {
  readonly page: ManualPage;
  readonly groups: readonly ManualGroup[];
  readonly root: string;
}

function Manual({ page, groups, root }: Props) {
  const html = renderMarkdown(page.markdown, page.file);
  const isTranslated = page.sections.some(({ definitions }) => definitions.length > 0);
  return (
    <div className="manual">
      <form className="search" role="search" action={`${root}stories/`}>
        <label htmlFor="q" className="sr-only">
          <Bilingual render={({ manual }) => manual.search} />
        </label>
        <input id="q" name="q" type="search" data-en={ENGLISH.manual.search} data-zh-cn={CHINESE.manual.search} />
        <a href="#contents">
          <Bilingual render={({ manual }) => manual.contents} />
        </a>
      </form>
      <main>
        <p className="term">
          <span lang="zh-CN">{isTranslated ? CHINESE.manual.definitions : CHINESE.manual.language}</span>
        </p>
        <article lang="en" dangerouslySetInnerHTML={{ __html: html }} />
        {html.includes("<lockstep-story") && <script defer src={`${root}lockstep.js`} />}
      </main>
      <Contents page={page} groups={groups} root={root} />
    </div>
  );
}

function Contents({ page: current, groups, root }: Props) {
  return (
    <nav id="contents" lang="en" aria-label={ENGLISH.manual.contents}>
      {groups.map(({ title, links }, i) => (
        <details key={title} open={i === 0 || links.some(({ page }) => page === current)}>
          <summary>{title}</summary>
          <ul>
            {links.map(({ label, page }) => (
              <li key={page.path}>
                <a href={root + page.path} aria-current={page === current ? "page" : undefined}>
                  {label}
                </a>
                {page === current && page.sections.length > 1 && (
                  <ul>
                    {page.sections.slice(1).map((section) => (
                      <li key={section.anchor}>
                        <a href={`#${section.anchor}`}>{section.title}</a>
                      </li>
                    ))}
                  </ul>
                )}
              </li>
            ))}
          </ul>
        </details>
      ))}
    </nav>
  );
}
