/**
 * `npm run check` runs Knip twice. In the production run, tests do not count as users of a file or an export, and only
 * the patterns that end in "!" apply. Tag an export that must exist for a test with `internal`.
 */
import type { KnipConfig } from "knip";

/** The code that exists for the tests. */
const FOR_TESTS = ["{e2e,scripts/test,scripts/check/work}/**", "**/{testing,*.test}.*"];

export default (({ production }) => ({
  entry: [
    // Bundled by the scripts in scripts/build and scripts/vite.
    "app/{home.ts,main.tsx}!",
    "app/pages/embed/{main,unpack}.ts!",
    "app/pages/learn/{pages.tsx,manual/pages.tsx,search/start.ts,search/start-linked.ts,search/start-search.ts}!",
    "app/pages/{home,story}/head.ts!",
    "app/features/export/video-page.ts!",
    "app/shared/link/release-page.ts!",
    "engine/worker/{guest-host,program*}.ts!",
    "engine/node/index.ts!",
    "engine/guest/inside/{main,grpc}.ts!",
    "engine/guest/inside/{extras,node,pg}/*!",
    "app/cli/*/{command,worker}.ts!",
    "scripts/test/harness.ts!",
    "scripts/bench/{engine,own-memory,scaling}-program.ts!",
    "e2e/mutants/*trial.ts!",
    "scripts/*.{ts,mjs}!",
    "vite.config.ts!",
    "scripts/build/{job,stills/page,story-data,page-data}.ts!",
    "scripts/test/vitest-reporter.ts!",
    "scripts/**/*.test.ts",
    // Started as separate programs, or kept as they were released.
    "e2e/browser/gateway/etcd3.ts",
    "e2e/stored/page-facts.mjs",
    // Public: the package's exports.
    "bin/{lockstep,driver,etcd,lab}.mjs!",
    "app/sdk/*.ts!",
  ],
  project: ["{app,bin,e2e,engine,scripts}/**/*.{ts,tsx,mjs}!", "!engine/labs/locks/*/listings/**"],
  ...(production && {
    ignoreIssues: Object.fromEntries(FOR_TESTS.map((path) => [path, ["files", "exports", "types"]])),
  }),
  // The tools that the long tier installs have tests of their own.
  ignore: [".tmp/**"],
  ignoreExportsUsedInFile: true,
  // Its configuration refuses to load for a build, and the entry points above cover it.
  vite: false,
  ignoreBinaries: ["go", "jq", "java", "javac", "Xvfb"],
  // The build reads the two fonts, and bundles the others for users' programs.
  ignoreDependencies: ["dejavu-fonts-ttf", "@fontsource-variable/inter", "buffer", "events", "redlock", "redlock4"],
})) satisfies KnipConfig;
