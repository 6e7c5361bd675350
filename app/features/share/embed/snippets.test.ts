import { describe, expect, it } from "vitest";
import { exportCommand, parseFolder, siteRootsOf } from "./hosting.ts";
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

describe.each(KINDS)("the %s snippet for exported files", (kind) => {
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
    expect(snippet).not.toMatch(/<b>|\{\{/);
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
