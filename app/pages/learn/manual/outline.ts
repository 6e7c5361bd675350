/** The manual's structure, which is read from the Markdown: the index's groups, and each page's sections. */
import type { Token, Tokens } from "marked";
import { present } from "../../../../engine/index.ts";
import { isGlossaryTable } from "./glossary.ts";
import { tokensOf } from "./markdown.ts";
import { anchorOf, INDEX_FILE, sitePathOf, targetOf } from "./paths.ts";

type Definition = readonly [term: string, english: string, chinese: string];

export interface ManualSection {
  readonly title: string;
  /** Empty for the text before the first heading. */
  readonly anchor: string;
  /** Its first sentence. */
  readonly lead: string;
  /** Without its definitions. */
  readonly text: string;
  readonly definitions: readonly Definition[];
}

export interface ManualPage {
  readonly file: string;
  /** From the site's root. */
  readonly path: string;
  readonly markdown: string;
  readonly title: string;
  readonly sections: readonly ManualSection[];
}

export interface ManualGroup {
  readonly title: string;
  readonly links: readonly { readonly label: string; readonly page: ManualPage }[];
}

function childrenOf(token: Token): readonly Token[] {
  if (token.type === "list") return (token as Tokens.List).items;
  if (token.type !== "table") return "tokens" in token ? (token.tokens ?? []) : [];
  return (token as Tokens.Table).rows.flat().map((cell) => ({ type: "cell", raw: "", tokens: cell.tokens }));
}

function textOf(token: Token): string {
  const children = childrenOf(token);
  if (children.length === 0) return "text" in token ? String(token.text) : "";
  return children.map(textOf).join(token.type === "list" || token.type === "table" ? " " : "");
}

function definitionsIn({ rows }: Tokens.Table): Definition[] {
  return rows.map((row) => {
    const [term = "", english = "", chinese = ""] = row.map(({ tokens }) => tokens.map(textOf).join(""));
    return [term, english, chinese];
  });
}

const linksIn = (token: Token): Tokens.Link[] =>
  token.type === "link" ? [token as Tokens.Link] : childrenOf(token).flatMap(linksIn);

/** Splits a page at its title and at each heading of the second level. */
function partsOf(markdown: string): { readonly heading: Tokens.Heading; readonly blocks: Token[] }[] {
  const parts: ReturnType<typeof partsOf> = [];
  for (const token of tokensOf(markdown))
    if (token.type === "heading" && token.depth <= 2) parts.push({ heading: token as Tokens.Heading, blocks: [] });
    else parts.at(-1)?.blocks.push(token);
  return parts;
}

export function manualPageOf(file: string, markdown: string): ManualPage {
  const sections = partsOf(markdown).map(({ heading, blocks }): ManualSection => {
    const prose = blocks.find(({ type }) => type === "paragraph");
    return {
      title: textOf(heading),
      anchor: heading.depth === 1 ? "" : anchorOf(heading.text),
      lead: (prose === undefined ? "" : textOf(prose)).split(/(?<=\.) (?=[A-Z])/)[0] ?? "",
      text: blocks
        .filter((block) => !isGlossaryTable(block))
        .map(textOf)
        .join(" "),
      definitions: blocks.filter(isGlossaryTable).flatMap(definitionsIn),
    };
  });
  const { title } = present(sections[0], `a title in ${file}`);
  return { file, path: present(sitePathOf(file), `a place for ${file}`), markdown, title, sections };
}

/** The navigation is the index's own: its headings, and the pages that each of them links. */
export function groupsOf(pages: readonly ManualPage[]): ManualGroup[] {
  const pageAt = (file: string): ManualPage | undefined => pages.find((page) => page.file === file);
  return partsOf(present(pageAt(INDEX_FILE), INDEX_FILE).markdown)
    .slice(1)
    .map(({ heading, blocks }) => ({
      title: heading.text,
      links: blocks.flatMap(linksIn).flatMap((link) => {
        const page = pageAt(targetOf(link.href, INDEX_FILE).file);
        return page === undefined ? [] : { label: textOf(link), page };
      }),
    }));
}
