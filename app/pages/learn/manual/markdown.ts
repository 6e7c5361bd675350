/** Renders one Markdown file of the repository as a page of the site. */
import { Marked, type RendererObject, type Token, type RendererExtension, type Tokens } from "marked";
import { escapeXml } from "../../../shared/draw/svg.ts";
import { highlightLines } from "../../../views/code/highlight.ts";
import { isGlossaryTable, joinDefinitions } from "./glossary.ts";
import { anchorOf, LOCAL_SITE, rootFrom, sitePathOf, targetOf } from "./paths.ts";

const GRAMMARS: Readonly<Record<string, string>> = { ts: "typescript", tsx: "typescript", js: "typescript", go: "go" };
/** Code that names a page of the site, such as `?story=figure-8`. Capitals and an ellipsis mark a placeholder. */
const SITE_URL = /^(?:\?(?:story|sandbox|present)\b[a-z\d=&.,-]*|(?:stories|compare)\/[a-z\d/=&?-]*)$/;

const LANGUAGE_SPAN: RendererExtension = {
  name: "language",
  renderer({ lang, tokens = [] }) {
    return `<span lang="${String(lang)}">${this.parser.parseInline(tokens)}</span>`;
  },
};

export const tokensOf = (markdown: string): Token[] => new Marked().lexer(markdown);

/** @param file its path in the repository */
export function renderMarkdown(markdown: string, file: string): string {
  const root = rootFrom(sitePathOf(file) ?? "");
  const urlOf = (link: string): string | null => {
    if (link.startsWith(LOCAL_SITE)) return root + link.slice(LOCAL_SITE.length);
    if (/^(?:https?:|#)/.test(link)) return link;
    const target = targetOf(link, file);
    const path = sitePathOf(target.file);
    return path === null ? null : root + path + target.hash;
  };
  let isInLink = false;
  const renderer: RendererObject = {
    heading({ tokens, depth, text }) {
      return `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      isInLink = true;
      const [url, text] = [urlOf(href), this.parser.parseInline(tokens)];
      isInLink = false;
      if (url === null) return text;
      const shown = text === escapeXml(href) ? href.replace(LOCAL_SITE, "") || "/" : text;
      return `<a href="${escapeXml(url)}">${shown}</a>`;
    },
    image: ({ href, text }) => `<img src="${escapeXml(urlOf(href) ?? "")}" alt="${escapeXml(text)}" loading="lazy">`,
    codespan({ text }) {
      const code = `<code>${escapeXml(text)}</code>`;
      return SITE_URL.test(text) && !isInLink ? `<a href="${escapeXml(root + text)}">${code}</a>` : code;
    },
    code: ({ text, lang }) => `<pre tabindex="0"><code>${highlighted(text, lang)}</code></pre>\n`,
    html: ({ text }) => escapeXml(text),
    paragraph({ tokens }) {
      const [only] = tokens;
      const story = tokens.length === 1 && only?.type === "link" ? storyAt((only as Tokens.Link).href) : null;
      const inline = this.parser.parseInline(tokens);
      return story === null ? `<p>${inline}</p>\n` : `<lockstep-story ${story}>${inline}</lockstep-story>\n`;
    },
  };
  return (
    new Marked({ renderer, extensions: [LANGUAGE_SPAN], walkTokens })
      .parse(markdown, { async: false })
      // A wide table scrolls, also by keyboard.
      .replaceAll("<table>", '<div class="wide" tabindex="0"><table>')
      .replaceAll("</table>", "</table></div>")
      .replaceAll("<th></th>", "<td></td>")
  );
}

function walkTokens(token: Token): void {
  if (isGlossaryTable(token)) joinDefinitions(token);
}

/** A paragraph that is only a link to a story becomes an embed. @returns the element's attributes */
function storyAt(link: string): string | null {
  if (!link.startsWith(`${LOCAL_SITE}?story=`)) return null;
  return Array.from(new URL(link).searchParams, ([name, value]) => `${name}="${escapeXml(value)}"`).join(" ");
}

function highlighted(code: string, language = ""): string {
  return highlightLines(code, GRAMMARS[language] ?? "")
    .map((line) =>
      line
        .map(({ text, kind }) => (kind ? `<span data-kind="${kind}">${escapeXml(text)}</span>` : escapeXml(text)))
        .join(""),
    )
    .join("\n");
}
