import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import type { Manifest } from "./manifest.ts";
import { type PageOptions, playerPage } from "./page.ts";

const LEAF = { imports: [], optional: [], lazy: [] };
const MANIFEST: Manifest = {
  version: "v1",
  template: "<html {{root}}>{{policy}}<title>{{title}}</title><style>{{style}}</style>{{body}}</html>",
  policy: "script-src {{scriptSources}}; style-src {{styleSources}}",
  style: "b{}",
  loader: { code: "load()", hash: "'loader'" },
  chunks: {
    main: { ...LEAF, block: "main", optional: ["guest"] },
    guest: { ...LEAF, block: "wasm", imports: ["main"], part: "system:guest-js" },
  },
  blocks: { main: { hash: "'main'", packages: [] }, wasm: { hash: "'wasm'", packages: [0] } },
  notices: { own: "MIT --> --!> --", separator: "|", packages: ["QuickJS"] },
};
const BOTH = ["main", "guest"];

const inlined = (...names: string[]) => new Map(names.map((name) => [name, { bytes: 3, base64: "AAAA" }]));
const page = (options: Partial<PageOptions>): string => playerPage(MANIFEST, { chunks: ["main"], ...options });

/** Runs the page's first script, and returns the elements that it adds to the head. */
function addedAt(href: string, markup: string): object[] {
  const added: object[] = [];
  const head = { append: (element: object) => added.push(element) };
  const document = { head, createElement: (tag: string) => ({ tag }) };
  runInNewContext(/<script>(.*?)<\/script>/s.exec(markup)?.[1] ?? "", { document, location: { href }, URL });
  return added;
}

it.each([
  ["https://a.example:8443/x/player.html", {}, "'self' https://a.example:8443 'loader' 'main'"],
  ["file:///http:/player.html", {}, "'self'  'loader' 'main'"],
  [
    "http://a.example/embed.html",
    { chunks: BOTH, inline: inlined("main") },
    "'self' http://a.example 'wasm-unsafe-eval' 'loader' 'main' 'wasm'",
  ],
])("a page at %s that loads scripts allows them from its own origin", (href, options, sources) => {
  expect(addedAt(href, page(options))).toEqual([
    { tag: "meta", httpEquiv: "Content-Security-Policy", content: `script-src ${sources}; style-src ` },
  ]);
});

it("a self-contained page allows only its hashes", () => {
  const markup = page({ inline: inlined("main"), noscript: { markup: "", hash: "'css'" } });
  expect(markup).toContain(
    `<meta http-equiv="Content-Security-Policy" content="script-src 'loader' 'main'; style-src 'css'">`,
  );
  expect(markup).not.toMatch(/'self'|<script src/);
});

it.each<[Partial<PageOptions>, string]>([
  [{}, '<html lang="en">'],
  [{ lang: "zh-CN", flag: "talk" }, '<html lang="zh-CN" data-talk>'],
  [{}, "<title>Lockstep</title><style>b{}</style><noscript>"],
  [{ title: "{{body}}" }, "<title>{{body}}</title>"],
  [{}, '<script src="player/main.v1.js"></script>\n<script>load()</script>'],
  [{}, '{"version":"v1","chunks":[["main","main"]]}'],
  [{ chunks: BOTH }, '[["main","main",1],["guest","wasm",0]]'],
  [{ inline: inlined("main") }, '<script type="text/plain" id="./main" data-bytes="3">AAAA</script>'],
  [{}, "<!--\nThe licences are in LICENSES.txt.\n-->"],
  [{ flag: "copy" }, "The licences are in player/LICENSES.txt."],
  [{ chunks: BOTH, inline: inlined("main", "wasm") }, "<!--\nMIT -- > -- !> --|QuickJS\n-->"],
])("a page with %o contains %j", (options, markup) => expect(page(options)).toContain(markup));

it("escapes the title", () => expect(page({ title: "<i>" })).not.toContain("<i>"));
