/** Everything that can be built. A target writes its published files to `files/` in its folder, and other data beside that. */
import type { Room } from "../../app/views/picture/scene/layout.ts";
import { COMMITS } from "./released-engines.ts";

export interface Options {
  /** The older engines that the site contains. */
  readonly releases?: readonly number[];
  /** The site's public URL, which link previews need. */
  readonly url?: string | undefined;
  /** The only lessons that get pages and posters. The cases and sliders are then left out. */
  readonly stories?: readonly string[] | undefined;
  /** The only browser windows that get stills. */
  readonly windows?: readonly Room[];
  /** The development server's index.html. */
  readonly devIndex?: string | undefined;
}

export interface Job {
  /** The target's folder. */
  readonly out: string;
  /** Its `files/`. */
  readonly files: string;
  readonly needs: readonly string[];
  /** The result of a target in `needs`. */
  readonly folderOf: (target: string) => string;
}

export interface Target {
  readonly title: string;
  readonly sources: readonly string[];
  readonly needs?: readonly string[];
  /** The options that affect the result. */
  readonly settings?: unknown;
  /** The URL paths that it may have. The targets that match a path are tried in the table's order. */
  readonly serves?: RegExp;
  /** The URLs, with their queries, of other targets' pages that show little without it. */
  readonly neededBy?: RegExp;
  /** Whether it needs the network, and so is never built in the background. */
  readonly downloads?: boolean;
  /** Runs in a process of its own. */
  readonly build: (job: Job) => Promise<void>;
}

const TOOLING = ["scripts/build", "scripts/vite", "scripts/lib", "package.json", "package-lock.json"];
const ENGINE = [
  ...TOOLING,
  "engine",
  "tsconfig.json",
  "tsconfig.base.json",
  "tsconfig.tools.json",
  "LICENSE",
  "NOTICE",
];
const APP = [...ENGINE, "app", "public", "index.html", "story.html", "tsconfig.app.json"];
const EXAMPLES = [...APP, "examples/embed"];

/** The targets whose third-party code the site's notices cover. The others carry their own. */
const BUNDLES = ["app", "learn", "catalogue", "player", "sdk", "examples"];

export function targetsFor({
  releases = [],
  url,
  devIndex,
  stories,
  windows,
}: Options): Readonly<Record<string, Target>> {
  const storyData = stories === undefined ? ["replays", "outcomes", "sliders"] : ["replays", "learn-input"];
  const template = devIndex === undefined ? ["app"] : [];
  return {
    // A slider runs at each of its values, which takes longer than all lessons, so it has a process of its own.
    sliders: {
      title: "the sliders",
      sources: ENGINE,
      serves: /^\/replays\/control-/,
      neededBy: /[?&]control=/,
      build: async (job) => (await import("./stories.ts")).buildSliders(job),
    },
    replays: {
      title: "the lessons' replays",
      sources: ENGINE,
      serves: /^\/replays\//,
      neededBy: /[?&]story=/,
      build: async (job) => (await import("./stories.ts")).buildReplays(job),
    },
    engines: {
      title: "the lessons' engines",
      sources: ENGINE,
      serves: /^\/engines\//,
      build: async (job) => (await import("./lesson-engines.ts")).buildLessonEngines(job),
    },
    "learn-input": {
      title: "the lessons' outcomes",
      sources: ENGINE,
      settings: stories,
      build: async (job) => (await import("./stories.ts")).buildLearnInput(job, stories),
    },
    outcomes: {
      title: "the outcomes of all cases",
      sources: ENGINE,
      // It then finds those replays in the cache.
      needs: ["replays"],
      build: async (job) => (await import("./stories.ts")).buildOutcomes(job),
    },
    app: {
      title: "the page",
      sources: APP,
      settings: releases,
      build: async (job) => (await import("./pages.ts")).buildApp(job, releases),
    },
    stills: {
      title: "the stills of the live pages",
      sources: APP,
      needs: ["app"],
      settings: windows,
      serves: /^\/stills\//,
      build: async (job) => (await import("./stills/build.ts")).buildStills(job, windows),
    },
    learn: {
      title: "Learn",
      sources: APP,
      needs: [...template, "replays", "learn-input"],
      settings: [url, devIndex],
      serves: /^\/(?:stories|question|404\.html)(?:\/|$)/,
      build: async (job) => (await import("./catalogue.ts")).buildLearn(job, { url, devIndex }),
    },
    // Posters take longer to draw than all of Learn, whose first screen shows none.
    lessons: {
      title: "the lessons' pages",
      sources: APP,
      needs: [...template, "replays", "learn-input"],
      settings: [url, devIndex],
      serves: /^\/story(?:\/|$)/,
      build: async (job) => (await import("./catalogue.ts")).buildLessons(job, { url, devIndex }),
    },
    catalogue: {
      title: "the cases and comparisons",
      sources: APP,
      needs: [...template, ...storyData],
      settings: [url, devIndex],
      serves: /^\/(?:story|stories|cases|compare)(?:\/|$)/,
      build: async (job) => (await import("./catalogue.ts")).buildCatalogue(job, { url, devIndex }),
    },
    manual: {
      title: "the manual",
      sources: [...APP, "docs", "ARCHITECTURE.md", "CONTRIBUTING.md"],
      serves: /^\/docs(?:\/|$)/,
      build: async (job) => (await import("./manual.ts")).buildManual(job),
    },
    sdk: {
      title: "the embed SDK",
      sources: APP,
      serves: /^\/(?:lockstep(?:-reveal)?\.js$|player\/(?:scripts\.js|here\.gif)$|sdk\/)/,
      build: async (job) => (await import("./sdk.ts")).buildSdk(job),
    },
    player: {
      title: "the player for embeds and talks",
      sources: APP,
      needs: storyData,
      settings: releases,
      serves: /^\/(?:(?:embed|talk|player)\.html$|player\/)/,
      neededBy: /^\/(?:question|examples)\//,
      build: async (job) => (await import("./pages.ts")).buildPlayer(job, releases),
    },
    "example-tools": {
      title: "VitePress and MDX (download)",
      sources: ["examples/embed/package-lock.json"],
      settings: [process.platform, process.arch],
      build: async (job) => (await import("./tool-examples.ts")).installTools(job),
    },
    "tool-examples": {
      title: "the VitePress and MDX examples",
      sources: EXAMPLES,
      needs: ["example-tools", "replays"],
      serves: /^\/examples\/(?:mdx|vitepress)(?:\/|$)/,
      downloads: true,
      build: async (job) => (await import("./tool-examples.ts")).buildToolExamples(job),
    },
    examples: {
      title: "the examples",
      sources: EXAMPLES,
      needs: ["replays"],
      serves: /^\/examples(?:\/|$)/,
      build: async (job) => (await import("./examples.ts")).buildExamples(job),
    },
    notices: {
      title: "the licence notices",
      sources: ENGINE,
      needs: BUNDLES,
      serves: /^\/LICENSES\.txt$/,
      build: async ({ files, folderOf }) => (await import("./notices.ts")).writeNotices(files, BUNDLES.map(folderOf)),
    },
    commands: {
      title: "the commands",
      sources: APP,
      build: async (job) => (await import("./commands.ts")).buildCommands(job),
    },
    "gateway-page": {
      title: "the gateway's page",
      sources: APP,
      needs: ["app"],
      build: async (job) => (await import("./pages.ts")).buildGatewayPage(job),
    },
    ...Object.assign({}, ...releases.map(releaseTargets)),
  };
}

function releaseTargets(engine: number): Record<string, Target> {
  return {
    [`engine-${engine}`]: {
      title: `engine ${engine} from git history (download)`,
      sources: ["scripts/build/old-engine.ts", "scripts/build/notices.ts"],
      settings: COMMITS[engine],
      build: async (job) => (await import("./old-engine.ts")).buildOldEngine(job, engine),
    },
    [`v${engine}`]: {
      title: `the pages for links of engine ${engine}`,
      sources: APP,
      needs: [`engine-${engine}`],
      serves: new RegExp(`^/v${engine}(?:/|$)`),
      downloads: true,
      build: async (job) => (await import("./releases.ts")).buildReleasePages(job, engine),
    },
  };
}
