/** The embed snippet for each kind of host page. The examples and recipes are generated from it, so their tests cover it. */
export const KINDS = [
  "HTML",
  "Markdown/MDX",
  "MkDocs",
  "VitePress",
  "Docusaurus",
  "React",
  "reveal.js",
  "Marp",
  "iframe",
] as const;
export type SnippetKind = (typeof KINDS)[number];

export interface SnippetOptions {
  /** The URL or path of the folder with Lockstep's files, with a trailing slash. */
  readonly site: string;
  /** The folder holds only the files that `lockstep export` writes, and so none of the site's pages. */
  readonly isExported?: boolean;
  readonly title: string;
  /** The language of the fallback image, for readers without JavaScript. */
  readonly lang: "en" | "zh-CN";
  readonly named: {
    readonly control?: string;
    readonly value?: string;
    readonly story?: string;
    readonly s?: string;
    readonly src?: string;
    readonly at?: string;
  };
}

const entity = (sign: string): string => `&#${sign.charCodeAt(0)};`;
/** Also escapes the characters that Markdown, MDX and Vue interpret. */
const escaped = (text: string): string => text.replaceAll(/[&<>"{}*`[\]]/g, entity);
/** Between tags, Markdown interprets more characters than in an attribute. */
const escapedText = (text: string): string => escaped(text).replaceAll(/[_~|$\\\n]/g, entity);

export function snippetFor(kind: SnippetKind, embedded: SnippetOptions): string {
  const [site, named] = [escaped(embedded.site), Object.entries(embedded.named)];
  const attributes = named.map(([name, value]) => `${name}="${escaped(value)}"`).join(" ");
  const fragment = escaped(parametersOf(embedded));
  const script = `<script async src="${site}lockstep.js"></script>`;
  const element = (more = ""): string => `<lockstep-story ${more}${attributes}>${fallback(embedded)}</lockstep-story>`;
  switch (kind) {
    // Without the line break, Python-Markdown moves the fallback image out of the element.
    case "HTML":
    case "Markdown/MDX":
    case "MkDocs":
      return `${script}\n${element()}`;
    // Vue would treat a script tag as the page's own, and an unknown tag as a component.
    case "VitePress":
      return `<component is="script" async src="${site}lockstep.js" /><component is="lockstep-story" ${attributes}>${fallback(embedded)}</component>`;
    // After client-side navigation, only a script in the head runs.
    case "Docusaurus":
      return `<head>${script}</head>\n\n${element()}`;
    case "React":
      return `import "lockstep/embed/react";\n\nexport const Story = () => (\n  ${element(`site="${site}" `)}\n);`;
    case "reveal.js":
      return `<section data-lockstep="${embedded.named.story ?? fragment}"><script src="${site}lockstep-reveal.js"></script>${fallback(embedded, " data-lockstep-fallback")}</section>`;
    case "Marp":
      return `${script}\n${element('size="talk" keys="slide" start="still" ')}`;
    // A plain iframe cannot fetch a file, so it shows the standalone page that is exported from that file.
    case "iframe": {
      const src =
        embedded.named.src === undefined
          ? `${site}player.html#${fragment}`
          : escaped(standalonePage(embedded.named.src));
      return `<iframe src="${src}" title="${escaped(embedded.title)}" loading="lazy" sandbox="allow-scripts" width="100%" height="${embedded.named.control === undefined ? 600 : 680}" frameborder="0"></iframe>`;
    }
  }
}

export const standalonePage = (file: string): string => file.replace(/(?:\.lockstep)?\.json$/, ".html");

/** Slashes and colons are valid in a fragment, and easier to read and edit unescaped. */
function parametersOf({ named }: SnippetOptions): string {
  return String(new URLSearchParams(named)).replaceAll(/%2F|%3A/g, decodeURIComponent);
}

function fallback(
  { site, isExported, title, lang, named: { story, control, s, src } }: SnippetOptions,
  more = "",
): string {
  const player = `${site}${isExported === true ? "player.html" : ""}`;
  if (control !== undefined)
    return `<a${more} href="${escaped(`${player}${isExported === true ? "#" : "?"}control=${control}`)}">${escapedText(title)}</a>`;
  if (story === undefined) return `<a${more} href="${escaped(src ?? `${player}#s=${s}`)}">${escapedText(title)}</a>`;
  const folder = `${site}story/${story}/`;
  const poster = `<img src="${escaped(folder)}poster.${lang}.light.svg" alt="${escaped(title)}" width="100%" loading="lazy" />`;
  return `<a${more} href="${escaped(isExported === true ? `${player}#story=${story}` : folder)}">${poster}</a>`;
}

export function policyFor(kind: SnippetKind, { site, named: { src } }: Pick<SnippetOptions, "site" | "named">): string {
  const sourceOf = (url: string): string => (/^https?:/i.test(url) ? new URL(url).origin : "'self'");
  if (kind === "iframe") return `frame-src ${sourceOf(src ?? site)}`;
  const needed = [...(kind === "React" ? [] : ["script-src"]), "img-src", "frame-src"];
  return [
    ...needed.map((directive) => `${directive} ${sourceOf(site)}`),
    ...(src === undefined ? [] : [`connect-src ${sourceOf(src)}`]),
  ].join("; ");
}
