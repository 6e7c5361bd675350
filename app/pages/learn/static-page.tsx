/** The document around a page that is rendered at build time: its policy, assets and header. */
import type { ComponentProps, ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { HEADER_MESSAGES } from "../../views/header/messages.ts";
import { type Section, SiteHeader } from "../../views/header/site-header.tsx";
import { Bilingual } from "./messages.tsx";
import { Shapes } from "./thumbnail.tsx";

export interface PageShell {
  /** The site's `index.html`. */
  readonly index: string;
  /** A link tag that contains the icon. */
  readonly icon: string;
  readonly script: string;
  /** Returns the Content-Security-Policy hash of an inline script or style. */
  readonly hash: (source: string) => string;
}

/** The style and script that the pages of one build target share. */
export interface Assets {
  readonly style: string;
  /** From the site's root, without an extension. */
  readonly path: string;
}

interface PageParts {
  readonly tags: string;
  readonly content: string;
  /**
   * The relative path to the site's root. Without it the assets are inlined: the list renders from a single response,
   * and the 404 page is served at any depth.
   */
  readonly root?: string;
  /** It follows the content, and may load scripts of the site. */
  readonly lateScript?: string;
  /** Whether the page may submit forms to the site, and show its pages in frames. */
  readonly usesSite?: boolean;
}

export const assetFiles = (script: string, { style, path }: Assets): [string, string][] => [
  [`/${path}.css`, style],
  [`/${path}.js`, script],
];

export function staticPage(shell: PageShell, { style, path }: Assets, parts: PageParts): string {
  const { index, icon, script, hash } = shell;
  const { tags, content, root, lateScript, usesSite = false } = parts;
  const source = (inline: string): string => (root === undefined ? hash(inline) : "'self'");
  const icons = `<link rel="icon" href="${root}icon.svg"><link rel="apple-touch-icon" href="${root}apple-touch-icon.png">`;
  const assets =
    root === undefined
      ? `${icon}<style>${style}</style><script>${script}</script>`
      : `${icons}<link rel="stylesheet" href="${root}${path}.css"><script src="${root}${path}.js"></script>`;
  const policy = [
    "default-src 'none'; base-uri 'none'",
    usesSite ? "form-action 'self'; frame-src 'self'" : "form-action 'none'",
    `script-src ${source(script)}${lateScript === undefined ? "" : ` ${hash(lateScript)} 'self'`}`,
    `style-src ${source(style)}; img-src 'self' data:`,
  ].join("; ");
  const shared = index.match(/<meta\s+name="(?:viewport|color-scheme)"[^>]*>/g) ?? [];
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">
${shared.join("")}${tags}
${assets}
</head><body>${content}${lateScript === undefined ? "" : `<script>${lateScript}</script>`}</body></html>
`;
}

export function body(main: ReactNode, root: string, current?: Section): string {
  return renderToStaticMarkup(
    <>
      <Head root={root} current={current} />
      <Shapes />
      {main}
    </>,
  );
}

const bilingualWord: ComponentProps<typeof SiteHeader>["word"] = (key) => (
  <Bilingual render={({ sandbox }) => HEADER_MESSAGES[sandbox.lang][key]} />
);

/** Without JavaScript, the URL fragment selects the language. */
function Head({ root, current }: { readonly root: string; readonly current: Section | undefined }) {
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
      <SiteHeader id="zh" current={current} word={bilingualWord} urlOf={(path) => root + path} language={language} />
      <p className="no-language" role="status" hidden>
        <Bilingual render={({ view }) => view.noLanguage("…")} />
      </p>
    </>
  );
}
