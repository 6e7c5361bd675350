/** The embed snippet for each kind of host page. The examples are generated from it, so their tests cover it. */
export const KINDS = ["HTML", "Markdown/MDX", "VitePress", "Docusaurus", "reveal.js", "iframe"] as const;
export type SnippetKind = (typeof KINDS)[number];

export interface SnippetOptions {
  /** The site's URL, with a trailing slash. */
  readonly site: string;
  readonly title: string;
  /** The language of the fallback image, for readers without JavaScript. */
  readonly lang: "en" | "zh-CN";
  readonly named: { readonly story?: string; readonly s?: string; readonly at?: string };
}

/** Also escapes the characters that Markdown, MDX and Vue interpret. */
const escaped = (text: string): string => text.replaceAll(/[&<>"{}*`[\]]/g, (sign) => `&#${sign.charCodeAt(0)};`);

export function snippetFor(kind: SnippetKind, embedded: SnippetOptions): string {
  const [site, named] = [escaped(embedded.site), Object.entries(embedded.named)];
  const attributes = named.map(([name, value]) => `${name}="${escaped(value)}"`).join(" ");
  const fragment = named.map(([name, value]) => `${name}=${escaped(value)}`).join("&amp;");
  const script = `<script async src="${site}lockstep.js"></script>`;
  const element = `<lockstep-story ${attributes}>${fallback(embedded)}</lockstep-story>`;
  switch (kind) {
    case "HTML":
    case "Markdown/MDX":
      return script + element;
    // Vue would treat a script tag as the page's own, and an unknown tag as a component.
    case "VitePress":
      return `<component is="script" async src="${site}lockstep.js" /><component is="lockstep-story" ${attributes}>${fallback(embedded)}</component>`;
    // After client-side navigation, only a script in the head runs.
    case "Docusaurus":
      return `<head>${script}</head>\n\n${element}`;
    case "reveal.js":
      return `<section data-lockstep="${embedded.named.story ?? fragment}"><script src="${site}lockstep-reveal.js"></script>${fallback(embedded, " data-lockstep-fallback")}</section>`;
    case "iframe":
      return `<iframe src="${site}embed.html#${fragment}" title="${escaped(embedded.title)}" loading="lazy" sandbox="allow-scripts" width="100%" height="600" frameborder="0"></iframe>`;
  }
}

function fallback({ site, title, lang, named: { story, s } }: SnippetOptions, more = ""): string {
  if (story === undefined) return `<a${more} href="${escaped(`${site}#s=${s}`)}">${escaped(title)}</a>`;
  const page = escaped(`${site}story/${story}/`);
  return `<a${more} href="${page}"><img src="${page}poster.${lang}.light.svg" alt="${escaped(title)}" width="100%" loading="lazy" /></a>`;
}

export function policyFor(kind: SnippetKind, site: string): string {
  const needed = kind === "iframe" ? ["frame-src"] : ["script-src", "img-src", "frame-src"];
  return needed.map((directive) => `${directive} ${new URL(site).origin}`).join("; ");
}
