import { describe, expect, it } from "vitest";
import { exportCommand, parseFolder, siteRootsOf } from "./hosting.ts";
import {
  type EmbedAttributes,
  entryFileOf,
  isSlide,
  KINDS,
  policyFor,
  setupFor,
  type SnippetKind,
  snippetFor,
  URL_ONLY,
} from "./snippets.ts";

describe("the folder that the user types", () => {
  it.each([
    [" /lockstep ", "/lockstep/"],
    ["../assets/场景//", "../assets/场景/"],
    ["/", "/"],
    ["HTTPS://Example.org", "https://example.org/"],
    ["http://[::1]:8000/a/b/", "http://[::1]:8000/a/b/"],
  ])("“%s” is %s", (typed, folder) => expect(parseFolder(typed)).toBe(folder));

  it.each([
    "",
    "//cdn/a",
    "/a b/",
    "/a?b",
    "/a#b",
    "/$(id)/",
    '/"',
    "javascript:x",
    "C:\\site",
    "https://",
    "http://a:99999/",
  ])("“%s” is rejected", (typed) => expect(parseFolder(typed)).toBeNull());
});

it.each([
  ["MkDocs", "lease", "/lockstep/", "lease docs/lockstep/"],
  ["Hugo", "lease", "/lockstep/", "lease static/lockstep/"],
  ["Sphinx", "lease", "/lockstep/", "lease _extra/lockstep/"],
  ["Slidev", "lease", "/lockstep/", "lease public/lockstep/"],
  ["HTML", "a b.lockstep.json", "https://cdn.example/x/", '"a b.lockstep.json" x/'],
  ["HTML", "https://a.example/#s=1.x", "/", '"https://a.example/#s=1.x" ./'],
  ["iframe", "-a.lockstep.json", "../lockstep/", '"./-a.lockstep.json" lockstep/'],
  ["MkDocs", "lease", "/handbook/lockstep/", "lease docs/lockstep/ --url /handbook/lockstep/"],
  [
    "MkDocs",
    "lease",
    "https://me.github.io/repo/assets/sim/",
    'lease docs/assets/sim/ --url "https://me.github.io/repo/assets/sim/"',
  ],
  ["iframe", "a.lockstep.json", "/repo/sim/", "a.lockstep.json sim/ --url /repo/sim/"],
  ["HTML", "https://a.example/$x!/#s=1.x", "a/b/", '"https://a.example/%24x%21/#s=1.x" a/b/'],
] as const)("the command for %s exports %s to %s", (kind, source, folder, words) => {
  expect(exportCommand(kind, source, folder)).toBe(`npx --no-install lockstep export ${words}`);
});

it("the author can say which part of the folder is the site's prefix", () => {
  expect(siteRootsOf("/v2/en/sim/")).toEqual({ roots: ["/", "/v2/", "/v2/en/"], likely: "/v2/en/" });
  expect(exportCommand("MkDocs", "lease", "/v2/en/sim/", "/")).toMatch(/ lease docs\/v2\/en\/sim\/$/);
});

it("gives a wiki the player's URL, which is not escaped for HTML", () => {
  const options = { site: "https://a.example/x/", isExported: true, lang: "en", title: "A" } as const;
  expect(snippetFor(URL_ONLY, { ...options, named: { story: "lease", at: "scene:3" } })).toBe(
    "https://a.example/x/player.html#story=lease&at=scene:3",
  );
});

const MARKUP_KINDS = KINDS.filter((kind) => kind !== URL_ONLY);

describe.each(MARKUP_KINDS)("the %s snippet for exported files", (kind) => {
  const options = { site: "/x/", isExported: true, lang: "en", title: "</script><b>{{a}}" } as const;

  it.each([
    { story: "lease" },
    { s: "1.a_b" },
    { challenge: "leaderless" },
    { sandbox: "etcd" },
    { src: "/x/a.lockstep.json" },
  ])("names only those files: %o", (named) => {
    const snippet = snippetFor(kind, { ...options, named });
    const files = [...snippet.matchAll(/(?:src|href)="'?([^"'#]*)/g)].map(([, url]) => url);
    expect(files).not.toEqual([]);
    for (const file of files)
      expect(file).toMatch(
        /^\/x\/(?:lockstep(?:-reveal)?\.js|player\.html|story\/lease\/poster.*svg|a\.lockstep\.json)$/,
      );
    // A Hugo shortcode begins with braces of its own.
    expect(kind === "Hugo" ? snippet.slice("{{".length) : snippet).not.toMatch(/<b>|\{\{/);
  });
});

it("lists connect-src only for a story file", () => {
  expect([
    policyFor("HTML", { site: "https://a.example/x/", named: { src: "a.json" } }),
    policyFor("iframe", { site: "/x/", named: { story: "lease" } }),
  ]).toEqual([
    "script-src https://a.example; img-src https://a.example; frame-src https://a.example; connect-src 'self'",
    "frame-src 'self'",
  ]);
});

it.each([
  ["HTML", "/x/", "https://your-site.example 'self'", "'self'"],
  ["iframe", "/http:/", "https://your-site.example 'self'", "'self'"],
  ["iframe", "http://a.example/x/", "http://a.example 'self'", "http://a.example"],
  ["React", "https://a.example/x/", "https://a.example 'self'", "https://a.example"],
] as const)(
  "the policy for %s with a kit in %s names an origin for the player's scripts",
  (kind, site, scripts, frames) => {
    const directives = policyFor(kind, { site, isExported: true, named: {} }).split("; ");
    expect(directives[0]?.split(" ").toSorted()).toEqual(
      `script-src ${scripts} 'unsafe-inline' 'wasm-unsafe-eval'`.split(" ").toSorted(),
    );
    expect(directives.slice(1)).toEqual([
      "style-src 'self' 'unsafe-inline'",
      expect.stringMatching(/^img-src .*'self' data:$/),
      "worker-src blob:",
      `frame-src ${frames}`,
    ]);
  },
);

it("a policy allows no script for React, which bundles the element, and no request for an iframe", () => {
  const embed = { site: "/x/", named: { src: "https://b.example/a.json" } };
  expect(policyFor("React", embed)).toBe("img-src 'self'; frame-src 'self'; connect-src https://b.example");
  expect(policyFor("iframe", embed)).toBe("frame-src 'self'");
});

describe("a snippet", () => {
  const snippet = (kind: SnippetKind, named: EmbedAttributes, more = {}): string =>
    snippetFor(kind, { site: "/x/", lang: "en", title: "A_b", named, ...more });
  const SCRIPT = '<script async src="/x/lockstep.js"></script>';
  const POSTER = "/x/story/lease/poster.en.light.svg";

  it.each([
    ["HTML", `${SCRIPT}\n<lockstep-story story="lease"><a href="/x/story/lease/"><img src="${POSTER}" alt="A_b"`],
    ["Markdown/MDX", `${SCRIPT}\n<lockstep-story story="lease">`],
    ["MkDocs", `${SCRIPT}\n<lockstep-story story="lease">`],
    ["VitePress", '<ClientOnly><component is="script" async src="/x/lockstep.js" /></ClientOnly><component'],
    ["VitePress", `<component is="lockstep-story" story="lease"><a href="/x/story/lease/"><img :src="'${POSTER}'"`],
    ["Docusaurus", `{globalThis.document && <Head>${SCRIPT}</Head>}\n\n<lockstep-story story="lease">`],
    ["React", '<lockstep-story site="/x/" story="lease">'],
    ["reveal.js", '<section data-lockstep="lease"><script src="/x/lockstep-reveal.js"></script>'],
    ["reveal.js", '<a data-lockstep-fallback href="/x/story/lease/">'],
    ["Marp", '<lockstep-story size="talk" keys="slide" start="still" story="lease">'],
    ["Slidev", '<component is="lockstep-story" size="talk" keys="slide" start="still" story="lease">'],
    ["Slidev", '<a href="/x/story/lease/">A&#95;b</a></component>'],
    ["Hugo", `{{< lockstep story="lease" title="A_b" href="/x/story/lease/" poster="${POSTER}" >}}`],
    ["Sphinx", `.. raw:: html\n\n   ${SCRIPT}\n   <lockstep-story story="lease">`],
    ["Sphinx (MyST)", `\`\`\`{raw} html\n${SCRIPT}\n<lockstep-story story="lease">`],
    ["iframe", '<iframe src="/x/player.html#story=lease" title="A_b"'],
  ] as const)("for %s contains %j", (kind, markup) => expect(snippet(kind, { story: "lease" })).toContain(markup));

  it.each([
    ["HTML", { sandbox: "etcd", terminal: "1" }, '<lockstep-story sandbox="etcd" terminal="1">'],
    ["HTML", { sandbox: "etcd", services: "0" }, '<a href="/x/?sandbox=etcd&#38;services=0">A&#95;b</a>'],
    ["HTML", { s: "1.a" }, '<a href="/x/#s=1.a">'],
    ["HTML", { src: "/a.json" }, '<a href="/a.json">'],
    ["reveal.js", { sandbox: "locks", story: "lease" }, 'data-lockstep="sandbox=locks&#38;story=lease"'],
    ["iframe", { src: "/a.json", at: "scene:2" }, "#src=/a.json&#38;at=scene:2"],
    ["iframe", { sandbox: "locks", stack: "1" }, 'height="600"'],
    ["iframe", { control: "pause" }, 'height="680"'],
    ["iframe", { challenge: "leaderless" }, 'height="680"'],
  ] as const)("for %s with %o contains %s", (kind, named, markup) => expect(snippet(kind, named)).toContain(markup));

  it("escapes an apostrophe in the expression that Vue evaluates", () => {
    expect(snippet("VitePress", { story: "lease" }, { site: "/it's/" })).toContain(`:src="'/it%27s/story/`);
  });

  it("is a slide for each deck", () => expect(KINDS.filter(isSlide)).toEqual(["reveal.js", "Marp", "Slidev"]));

  it("for Hugo has no character that would end a parameter", () => {
    expect(snippet("Hugo", { s: "1.a" }, { title: '"a\\\n>}}' })).toBe(
      '{{< lockstep s="1.a" title="&#34;a&#92;&#10;&#62;&#125;&#125;" href="/x/#s=1.a" >}}',
    );
  });

  it.each(MARKUP_KINDS.filter((kind) => kind !== "React"))("for %s loads the file that the steps name", (kind) => {
    const setup = setupFor(kind, { site: "/x/" })?.content ?? "";
    expect(setup + snippet(kind, { s: "1.a" })).toContain(`src="/x/${entryFileOf(kind)}`);
  });
});
