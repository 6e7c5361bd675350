/** Virtual modules with the results of running the stories at build time. */
import type { Plugin } from "vite";
import { allLayersOf, type Layers } from "../../app/views/story/layers.ts";
import type { RunOutcome } from "../../engine/api/catalogue.ts";
import type { ScriptedStory } from "../../engine/story/story.ts";
import { replayFolder } from "../build/replay-folder.ts";
import { hashSources } from "../build/sources.ts";
import { literal } from "../build/stories.ts";
import type { BuiltReplay } from "../build/story-data.ts";
import { importSource } from "./bundle.ts";
import { virtualModule } from "./virtual-module.ts";

/** The query keeps a browser from using a cached replay of another version. */
export const replayQuery = () => `?${hashSources(["engine"])}`;

/**
 * `virtual:stories` lists the stories that have scenes. Their replays are imported from the site's `replays/`, so the
 * page can be built without running them. `virtual:stories/topics` has their topics, which the first paint does not
 * need, and `virtual:stories/sliders` lists the sliders. `virtual:stories-engines` loads the lessons' small engines
 * from the site's `engines/`. `virtual:stories/opening/NAME` is a page's first moment, and
 * `virtual:stories/first-words` has the words that those moments show.
 */
export function narratedStories(): Plugin {
  /** Loading bundles the engine, so it is shared. */
  let loading: Promise<typeof import("../build/page-data.ts")> | undefined;
  const pageData = () => (loading ??= importSource("scripts/build/page-data.ts"));
  return {
    ...virtualModule("stories", async (id) => {
      const { FIRST_WORDS, LESSON_NEEDS, openingOf, storiesWith } = await pageData();
      if (id.endsWith("/first-words")) return `export default ${JSON.stringify(FIRST_WORDS)};`;
      const page = id.split("/opening/")[1];
      if (page !== undefined) return `export default ${literal(await openingOf(page))};`;
      const { SLIDER_NAMES, COURSE, NARRATED_STORIES } = storiesWith(await replayFolder());
      if (id.endsWith("/topics")) return topicsOf(NARRATED_STORIES);
      // The development server makes a folder of each slash in an id, which would move its relative URLs.
      if (id.endsWith("-engines")) return enginesOf(LESSON_NEEDS);
      const url = `new URL(/* @vite-ignore */ "../replays/" + id + ".js${replayQuery()}", import.meta.url)`;
      const load = `const load = (id) => import(/* @vite-ignore */ ${url}.href).then(async (module) => ({ default: await module.default }));`;
      if (id.endsWith("/sliders")) return load + slidersOf(SLIDER_NAMES, (story) => `load("${story}")`);
      const index = indexOf(NARRATED_STORIES, (story) => `load("${story.id}")`);
      return `${load}\n${index}\nexport const COURSE = ${JSON.stringify(COURSE)};`;
    }),
    hotUpdate({ file, server }) {
      if (file.startsWith(`${server.config.root}/engine/story/`)) void server.restart();
    },
  };
}

export const LAYER_VIEWS: Readonly<Record<Layers, string>> = {
  drawing: "app/views/story/stage/drawing.tsx",
  members: "app/views/story/stage/members/story-members.tsx",
  outcomes: "app/views/story/stage/outcomes.tsx",
  figure: "app/views/story/stage/story-figure.tsx",
  etcd: "app/views/story/stage/stack/story-etcd.tsx",
  tour: "app/views/story/stage/stack/story-tour.tsx",
  redis: "app/views/story/stage/stack/story-redis.tsx",
  zookeeper: "app/views/story/stage/stack/story-zookeeper.tsx",
  register: "app/views/story/stage/stack/story-register.tsx",
  lanes: "app/views/story/stage/stack/story-lanes.tsx",
  terminals: "app/views/story/stage/stack/story-terminals.tsx",
};

/**
 * `virtual:stories` for the player, with each replay as a chunk. That chunk imports the story's stage, so both are
 * downloaded at once. In a standalone file the list has only that file's story.
 */
export function bundledStories(replays: readonly BuiltReplay[]) {
  const moduleOf = (replay: (typeof replays)[number]) => {
    const stages = allLayersOf(replay.story).map((layers) => `export * from "/${LAYER_VIEWS[layers]}";`);
    return `${stages.join("")}export default ${literal(replay)};`;
  };
  const stories = replays.flatMap(({ story }) => (story.script.control ? [] : story));
  const sliders = replays.flatMap(({ story }) => story.script.control?.name ?? []);
  return virtualModule("stories", (id) => {
    if (id.endsWith("/topics")) return topicsOf(stories);
    if (id.endsWith("/sliders")) return slidersOf(sliders, (story) => `import("virtual:stories/${story}")`);
    const replay = replays.find(({ story }) => id.endsWith(`/${story.id}`));
    if (replay !== undefined) return moduleOf(replay);
    return `import { INCLUDED_STORY } from "/app/pages/embed/included-story.ts";
      ${indexOf(stories, (story) => `import("virtual:stories/${story.id}")`, "const BUILT_IN")}
      export const NARRATED_STORIES = INCLUDED_STORY === null ? BUILT_IN : [INCLUDED_STORY];`;
  });
}

/** @param loader an expression for the story's replay module */
function indexOf(
  stories: readonly ScriptedStory[],
  loader: (story: (typeof stories)[number]) => string,
  declaration = "export const NARRATED_STORIES",
) {
  const rows = stories.map(
    (story) =>
      `{ id: "${story.id}", title: ${JSON.stringify(story.script.title)}, load: async () => ${loader(story)} }`,
  );
  return `${declaration} = [${rows.join()}];`;
}

/** @param loader an expression for a slider's replay module */
function slidersOf(names: readonly string[], loader: (storyId: string) => string) {
  const rows = names.map((name) => `["${name}", async () => ${loader(`control-${name}`)}]`);
  return `export const SLIDERS = new Map([${rows.join()}]);`;
}

function enginesOf(lessons: typeof import("../build/lesson-needs.ts").LESSON_NEEDS) {
  const names = lessons.flatMap(({ id, engine }) => (engine === undefined ? [] : [[id, engine]]));
  const url = `new URL(/* @vite-ignore */ "../engines/" + name + ".js${replayQuery()}", import.meta.url)`;
  return `const loader = (name) => async () => (await import(/* @vite-ignore */ ${url}.href)).default;
    export const LESSON_ENGINES = new Map(${JSON.stringify(names)}.map(([id, name]) => [id, loader(name)]));`;
}

function topicsOf(stories: readonly ScriptedStory[]) {
  const rows = stories.map(({ id, script }) => ({ id, topic: script.topic, title: script.title }));
  return `export const TOPICS = ${JSON.stringify(rows)};`;
}

/** `virtual:cases` lets an embed draw a case's poster and state its verdict without starting an engine. */
export function cases(outcomes: readonly RunOutcome[]): Plugin {
  /** A poster shows only the lanes, which need no events. */
  const lean = (key: string, value: unknown): unknown => (key === "events" ? [] : value);
  const rows = outcomes.flatMap((one) =>
    "script" in one ? [] : [[one.id, JSON.stringify({ ...one, opening: undefined }, lean)]],
  );
  return virtualModule("cases", () => `export const CASES = new Map(${JSON.stringify(rows)});`);
}
