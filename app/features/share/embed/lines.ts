/** The text that a writer pastes, for each kind of page. The examples are made with it, so their tests are its tests. */
export const KINDS = ["HTML", "Markdown/MDX", "VitePress", "Docusaurus", "reveal.js", "iframe"] as const;
export type Kind = (typeof KINDS)[number];

export interface Embedded {
  /** With its last slash. */
  readonly site: string;
  readonly title: string;
  /** Of the picture for readers without scripts. */
  readonly lang: "en" | "zh-CN";
  readonly named: { readonly story?: string; readonly s?: string; readonly at?: string };
}

/** Also what Markdown, MDX and Vue would take for their own. */
const escaped = (text: string): string => text.replaceAll(/[&<>"{}*`[\]]/g, (sign) => `&#${sign.charCodeAt(0)};`);

export function lineFor(kind: Kind, embedded: Embedded): string {
  const [site, named] = [escaped(embedded.site), Object.entries(embedded.named)];
  const attributes = named.map(([name, value]) => `${name}="${escaped(value)}"`).join(" ");
  const fragment = named.map(([name, value]) => `${name}=${escaped(value)}`).join("&amp;");
  const script = `<script async src="${site}lockstep.js"></script>`;
  const element = `<lockstep-story ${attributes}>${fallback(embedded)}</lockstep-story>`;
  switch (kind) {
    case "HTML":
    case "Markdown/MDX":
      return script + element;
    // Vue takes a script for the page's own, and an unknown tag for a component.
    case "VitePress":
      return `<component is="script" async src="${site}lockstep.js" /><component is="lockstep-story" ${attributes}>${fallback(embedded)}</component>`;
    // Only a script in the head runs when the reader comes by a link within the site.
    case "Docusaurus":
      return `<head>${script}</head>\n\n${element}`;
    case "reveal.js":
      return `<section data-lockstep="${embedded.named.story ?? fragment}"><script src="${site}lockstep-reveal.js"></script>${fallback(embedded, " data-lockstep-fallback")}</section>`;
    case "iframe":
      return `<iframe src="${site}embed.html#${fragment}" title="${escaped(embedded.title)}" loading="lazy" sandbox="allow-scripts" width="100%" height="600" frameborder="0"></iframe>`;
  }
}

function fallback({ site, title, lang, named: { story, s } }: Embedded, more = ""): string {
  if (story === undefined) return `<a${more} href="${escaped(`${site}#s=${s}`)}">${escaped(title)}</a>`;
  const page = escaped(`${site}story/${story}/`);
  return `<a${more} href="${page}"><img src="${page}poster.${lang}.light.svg" alt="${escaped(title)}" width="100%" loading="lazy" /></a>`;
}

export function policyFor(kind: Kind, site: string): string {
  const needed = kind === "iframe" ? ["frame-src"] : ["script-src", "img-src", "frame-src"];
  return needed.map((directive) => `${directive} ${new URL(site).origin}`).join("; ");
}
