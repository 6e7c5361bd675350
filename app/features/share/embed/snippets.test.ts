import { describe, expect, it } from "vitest";
import { exportCommand, parseFolder } from "./hosting.ts";
import { KINDS, policyFor, snippetFor } from "./snippets.ts";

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
  ["HTML", "a b.lockstep.json", "https://cdn.example/x/", '"a b.lockstep.json" x/'],
  ["HTML", "https://a.example/#s=1.x", "/", '"https://a.example/#s=1.x" ./'],
  ["iframe", "-a.lockstep.json", "../lockstep/", '"./-a.lockstep.json" lockstep/-a.html'],
] as const)("the command for %s exports %s to %s", (kind, source, folder, words) => {
  expect(exportCommand(kind, source, folder)).toBe(`lockstep export ${words}`);
});

describe.each(KINDS)("the %s snippet for exported files", (kind) => {
  const options = { site: "/x/", isExported: true, lang: "en", title: "</script><b>{{a}}" } as const;

  it.each([{ story: "lease" }, { s: "1.a_b" }, { src: "/x/a.lockstep.json" }])(
    "names only those files: %o",
    (named) => {
      const snippet = snippetFor(kind, { ...options, named });
      const files = [...snippet.matchAll(/(?:src|href)="([^"#]*)/g)].map(([, url]) => url);
      expect(files).not.toEqual([]);
      for (const file of files)
        expect(file).toMatch(
          /^\/x\/(?:lockstep(?:-reveal)?\.js|player\.html|story\/lease\/poster.*svg|a\.lockstep\.json|a\.html)$/,
        );
      expect(snippet).not.toMatch(/<b>|\{\{/);
    },
  );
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
