/** The embed snippet for each kind of host page. The examples and recipes are generated from it, so their tests cover it. */
export const URL_ONLY = "Notion, Confluence (URL only)";

export const KINDS = [
  "HTML",
  "Markdown/MDX",
  "MkDocs",
  "Hugo",
  "Sphinx",
  "Sphinx (MyST)",
  "VitePress",
  "Docusaurus",
  "Quarto",
  "Jupyter",
  "React",
  "reveal.js",
  "Marp",
  "Slidev",
  "iframe",
  URL_ONLY,
] as const;
export type SnippetKind = (typeof KINDS)[number];

export const isSlide = (kind: SnippetKind): boolean => kind === "reveal.js" || kind === "Marp" || kind === "Slidev";

/** Whether the host page runs none of Lockstep's scripts, and only frames the player. */
export const needsNoScript = (kind: SnippetKind): boolean => kind === "iframe" || kind === URL_ONLY;

/** The first file of the kit that a page loads. React bundles the element, and an iframe needs none. */
export function entryFileOf(kind: SnippetKind): string {
  if (needsNoScript(kind) || kind === "React") return "player.html";
  return kind === "reveal.js" ? "lockstep-reveal.js" : "lockstep.js";
}

type SourceAttribute = "story" | "at" | "control" | "value" | "challenge" | "s" | "src";
type SandboxAttribute = "sandbox" | "stack" | "members" | "seed" | "timing" | "rules" | "speed";
/** The attributes that say what an embed shows. */
export type EmbedAttributes = {
  readonly [Name in SourceAttribute | SandboxAttribute | "terminal" | "services"]?: string;
};

export interface SnippetOptions {
  /** The URL or path of the folder with Lockstep's files, with a trailing slash. */
  readonly site: string;
  /** The folder is a kit, and so has none of the site's pages. */
  readonly isExported?: boolean;
  /** The path at which the author's site is served, if the folder is a kit. Default: `/`. */
  readonly root?: string | undefined;
  readonly title: string;
  /** The language of the fallback image, for readers without JavaScript. */
  readonly lang: "en" | "zh-CN";
  readonly named: EmbedAttributes;
}

const entity = (sign: string): string => `&#${sign.charCodeAt(0)};`;
/** Also escapes the characters that Markdown, MDX and Vue interpret. */
const escaped = (text: string): string => text.replaceAll(/[&<>"{}*`[\]]/g, entity);
/** Between tags, Markdown interprets more characters than in an attribute. */
const escapedText = (text: string): string => escaped(text).replaceAll(/[_~|$\\\n]/g, entity);

export function attributesText(named: Readonly<Record<string, string>>): string {
  return Object.entries(named)
    .map(([name, value]) => `${name}="${escaped(value)}"`)
    .join(" ");
}

export const markdownImage = (title: string, fileName: string): string =>
  `![${escapedText(title)}](${encodeURIComponent(fileName)})`;

const ON_SLIDE = 'size="talk" keys="slide" start="still" ';

export function snippetFor(kind: SnippetKind, embedded: SnippetOptions): string {
  const { named } = embedded;
  const site = escaped(embedded.site);
  const attributes = attributesText(named);
  const fragment = escaped(parametersOf(named));
  const entry = site + entryFileOf(kind);
  const script = `<script async src="${entry}"></script>`;
  const element = (more = ""): string =>
    `<lockstep-story ${more}${attributes}>${fallback(kind, embedded)}</lockstep-story>`;
  // Vue would treat a script tag as the page's own, and an unknown tag as a component.
  const vueScript = `<component is="script" async src="${entry}" />`;
  const vueElement = (more = ""): string =>
    `<component is="lockstep-story" ${more}${attributes}>${fallback(kind, embedded)}</component>`;
  switch (kind) {
    // Without the line break, Python-Markdown moves the fallback image out of the element.
    case "HTML":
    case "Markdown/MDX":
    case "MkDocs":
      return `${script}\n${element()}`;
    case "Hugo":
      return hugoCall(embedded);
    case "Sphinx":
      return `.. raw:: html\n\n   ${script}\n   ${element()}`;
    case "Sphinx (MyST)":
      return ["```{raw} html", script, element(), "```"].join("\n");
    // Hydration would remove a frame that the element had already added, so the script loads afterwards.
    case "VitePress":
      return `<ClientOnly>${vueScript}</ClientOnly>${vueElement()}`;
    // After client-side navigation, only a script in the head runs. The server leaves it out, so that it runs after
    // hydration here too.
    case "Docusaurus":
      return `{globalThis.document && <Head>${script}</Head>}\n\n${element()}`;
    case "Quarto":
      return quartoBlock(embedded);
    // A Markdown cell drops both tags.
    case "Jupyter":
      return `%%html\n${isRelative(site) ? notebookScript(site) : script}\n${element()}`;
    case "React":
      return `import "lockstep/embed/react";\n\nexport const Story = () => (\n  ${element(`site="${site}" `)}\n);`;
    case "reveal.js":
      return `<section data-lockstep="${named.sandbox === undefined ? (named.story ?? fragment) : fragment}"><script src="${entry}"></script>${fallback(kind, embedded)}</section>`;
    case "Marp":
      return `${script}\n${element(ON_SLIDE)}`;
    case "Slidev":
      return `${vueScript}\n${vueElement(ON_SLIDE)}`;
    case "iframe":
      return `<iframe src="${entry}#${fragment}" title="${escaped(embedded.title)}" loading="lazy" sandbox="allow-scripts" width="100%" height="${iframeHeight(named)}" frameborder="0"></iframe>`;
    case URL_ONLY:
      return `${embedded.site}${entryFileOf(kind)}#${parametersOf(named)}`;
  }
}

export const isRelative = (folder: string): boolean => !/^(?:\/|https?:)/.test(folder);

/** JupyterLab runs a script before it has corrected a relative URL, so an image's corrected URL locates the script. */
function notebookScript(site: string): string {
  const script =
    "Object.assign(document.createElement('script'), {src: this.src.replace('player/here.gif', 'lockstep.js')})";
  return `<img hidden alt="" src="${site}player/here.gif" onload="document.head.append(${script})">`;
}

/** A path without the prefix at which its site is served. */
const withinSite = ({ site, root = "/" }: Pick<SnippetOptions, "site" | "root">): string =>
  site.startsWith(root) ? site.slice(root.length - 1) : site;

/**
 * Quarto takes a path that starts with a slash to start at the project's folder, in the tags that it knows. The
 * attribute `data-external` keeps its option `embed-resources` from copying the script into the page.
 */
function quartoBlock(embedded: SnippetOptions): string {
  const html = snippetFor("HTML", { ...embedded, site: withinSite(embedded) });
  return ["```{=html}", html.replace("<script ", '<script data-external="1" '), "```"].join("\n");
}

/** Hugo has no escape for a backslash or a line break in a parameter, so the shortcode decodes entities. */
function hugoCall(embedded: SnippetOptions): string {
  const { named, title } = embedded;
  const poster = named.story === undefined ? {} : { poster: posterUrl(embedded) };
  const parameters = attributesText({ ...named, title, href: fallbackUrl(embedded), ...poster });
  return `{{< lockstep ${parameters.replaceAll(/[\\\n]/g, entity)} >}}`;
}

/** The shortcode passes no event handler on, because a site that forbids raw HTML does not want scripts in its content. */
const hugoShortcode = (site: string): string => `<script async src="${escaped(site)}lockstep.js"></script>
<lockstep-story
  {{- range $name, $value := .Params }}{{ if not (findRE \`(?i)^(on|title|href|poster)\` $name) }}
  {{ printf \`%s="%s"\` $name ($value | htmlUnescape | htmlEscape) | safeHTMLAttr }}
  {{- end }}{{ end }}>
  {{- $title := .Get "title" | htmlUnescape -}}
  <a href="{{ .Get "href" | htmlUnescape }}">
    {{- with .Get "poster" }}<img src="{{ htmlUnescape . }}" alt="{{ $title }}" width="100%" loading="lazy">
    {{- else }}{{ $title }}{{ end -}}
  </a></lockstep-story>`;

/** Sphinx publishes no folder unchanged unless `conf.py` names it. */
export const SPHINX_FOLDER = "_extra";

/** Text that a project needs once, besides the kit and the snippets. */
export interface Setup {
  readonly action: "create" | "append" | "merge";
  readonly file: string;
  readonly content: string;
}

export function setupFor(
  kind: SnippetKind,
  { site, root = "/", isExported }: Pick<SnippetOptions, "site" | "root" | "isExported">,
): Setup | null {
  // Hugo drops raw HTML by default. A shortcode works with either setting.
  if (kind === "Hugo")
    return { action: "create", file: "layouts/shortcodes/lockstep.html", content: hugoShortcode(site) };
  if (isExported !== true) return null;
  // Quarto publishes only the files that a page names, and the kit's script loads the others.
  if (kind === "Quarto") {
    const folder = withinSite({ site: site.replace(/^https?:\/\/[^/]+/, ""), root }).replace(/^(?:\.{1,2}\/)+/, "");
    return { action: "merge", file: "_quarto.yml", content: `project:\n  resources: ["${folder}**"]` };
  }
  if (!kind.startsWith("Sphinx")) return null;
  // The line keeps any folders that the file already lists.
  const content = `html_extra_path = [*globals().get("html_extra_path", []), "${SPHINX_FOLDER}"]`;
  return { action: "append", file: "conf.py", content };
}

export function iframeHeight({ control, challenge, terminal }: EmbedAttributes): number {
  if (terminal !== undefined) return 700;
  return (control ?? challenge) === undefined ? 600 : 680;
}

/** Slashes and colons are valid in a fragment, and easier to read and edit unescaped. */
export function parametersOf(named: EmbedAttributes): string {
  return String(new URLSearchParams(named)).replaceAll(/%2F|%3A/g, decodeURIComponent);
}

const posterUrl = ({ site, lang, named }: SnippetOptions): string =>
  `${site}story/${named.story}/poster.${lang}.light.svg`;

function fallback(kind: SnippetKind, embedded: SnippetOptions): string {
  const { title, named } = embedded;
  const poster = escaped(posterUrl(embedded));
  // Vue imports a static `src` at build time, and cannot resolve one that includes the site's base path.
  const source = kind === "VitePress" ? `:src="'${poster.replaceAll("'", "%27")}'"` : `src="${poster}"`;
  const marker = kind === "reveal.js" ? " data-lockstep-fallback" : "";
  // Slidev preloads each image of a slide, and puts the base path in front of a URL that already has it.
  const content =
    named.story === undefined || kind === "Slidev"
      ? escapedText(title)
      : `<img ${source} alt="${escaped(title)}" width="100%" loading="lazy" />`;
  return `<a${marker} href="${escaped(fallbackUrl(embedded))}">${content}</a>`;
}

function fallbackUrl({ site, isExported, named }: SnippetOptions): string {
  if (isExported === true) return `${site}player.html#${parametersOf(named)}`;
  if (named.story !== undefined) return `${site}story/${named.story}/`;
  if (named.s !== undefined) return `${site}#s=${named.s}`;
  return named.src ?? `${site}?${parametersOf(named)}`;
}

/** A policy that is sent for a whole site also governs a kit's `player.html`, which needs these sources. */
const PLAYER_NEEDS: Readonly<Record<string, readonly string[]>> = {
  "script-src": ["'self'", "'unsafe-inline'", "'wasm-unsafe-eval'"],
  "style-src": ["'self'", "'unsafe-inline'"],
  "img-src": ["'self'", "data:"],
  "worker-src": ["blob:"],
};

/** In a sandboxed frame, WebKit matches no URL with `'self'`, so a host must name its own origin in place of this one. */
export const YOUR_SITE = "https://your-site.example";

export function policyFor(
  kind: SnippetKind,
  { site, isExported, named: { src } }: Pick<SnippetOptions, "site" | "isExported" | "named">,
): string {
  const policy = new Map(isExported === true ? Object.entries(PLAYER_NEEDS) : []);
  const allow = (directive: string, url: string): void => {
    const source = /^https?:/i.test(url) ? new URL(url).origin : "'self'";
    policy.set(directive, [...new Set([source, ...(policy.get(directive) ?? [])])]);
  };
  if (isExported === true) allow("script-src", /^https?:/i.test(site) ? site : YOUR_SITE);
  if (entryFileOf(kind).endsWith(".js")) allow("script-src", site);
  if (!needsNoScript(kind)) allow("img-src", site);
  allow("frame-src", site);
  if (!needsNoScript(kind) && src !== undefined) allow("connect-src", src);
  return [...policy].map(([directive, sources]) => [directive, ...sources].join(" ")).join("; ");
}
