import type { Rolldown } from "vite";

/** An entry point starts its page, so it shares no chunk. Its lazy imports are other pages. */
const ENTRY = /\.html$|\/app\/(?:home\.ts|main\.tsx)$/;
/** A module that imports a sandbox's first picture. */
const SANDBOX = /\/app\/pages\/home\/first\/(?!name\.|route\.)([\w-]+)\.ts$/;
const STAGE = /\/app\/views\/story\/stage\//;
/**
 * The home page's menus share a few modules with the other two sandboxes. In one chunk with those sandboxes' listings
 * and libraries, they would delay its engine. So only the modules of these two are grouped.
 */
const GROUPED = new Set(["raft", "etcd-stack"]);

/**
 * The home page imports a few helpers through entry points that also re-export the stories, and all that plays one.
 * Only the modules of those helpers count as its needs. If one is missing here, the page loads a story's chunk too.
 */
const STORY_ENTRIES = /\/engine\/(?:api\/replay|story\/catalog)\.ts$/;
const REPLAY_HELPERS = /\/engine\/story\/facts\/card-facts\.ts$/;

/** The modules that are statically imported by …. */
interface Needs {
  /** The home page. */
  readonly home: Set<string>;
  /** A story's page. */
  readonly story: Set<string>;
  /** What a story's page loads later. */
  readonly later: Set<string>;
  /** The views of a story's stage, which are a part of `later`. */
  readonly stages: Set<string>;
  /** Each sandbox's first picture. */
  readonly sandboxes: [name: string, modules: Set<string>][];
}

/**
 * Groups the modules of first pictures by the pages that need them, because few files compress better and arrive
 * sooner. Those that a story loads later get chunks of their own. Otherwise its first click would download the whole
 * home page.
 *
 * @param pages module ids
 */
export function firstChunks(pages: { home: string; story: string }): Rolldown.OutputOptions {
  let needs: Needs | undefined;
  const initial: Rolldown.CodeSplittingNameFunction = (id, graph) => {
    needs ??= needsOf(pages, graph);
    if (ENTRY.test(id)) return null;
    if (!needs.story.has(id)) return needs.later.has(id) ? "first-parts" : "first-home";
    if (needs.home.has(id)) return "first";
    return sandboxesWith(id, needs).length > 0 ? "first-words" : "first-story";
  };
  const ofSandboxes: Rolldown.CodeSplittingNameFunction = (id, graph) => {
    needs ??= needsOf(pages, graph);
    // A module that the engine's index only re-exports may be needed by no first picture.
    if (needs.home.has(id) || needs.story.has(id) || SANDBOX.test(id)) return null;
    const users = sandboxesWith(id, needs);
    if (!users.some((user) => GROUPED.has(user))) return null;
    // A lesson's first picture must not wait for the headlines that only its exports need.
    const use = needs.stages.has(id) ? ["stage"] : needs.later.has(id) ? ["parts"] : [];
    return [...users, ...use].join("-");
  };
  const group = { includeDependenciesRecursively: false };
  return {
    codeSplitting: {
      groups: [
        { ...group, name: initial, tags: ["$initial"] },
        { ...group, name: ofSandboxes },
      ],
    },
  };
}

const sandboxesWith = (id: string, { sandboxes }: Needs): string[] =>
  sandboxes.flatMap(([name, modules]) => (modules.has(id) ? [name] : []));

function needsOf(
  pages: { home: string; story: string },
  graph: Parameters<Rolldown.CodeSplittingNameFunction>[1],
): Needs {
  const reachedFrom = (roots: string[], notBeyond?: RegExp): Set<string> => {
    const ids = new Set(roots);
    for (const one of ids)
      if (!notBeyond?.test(one)) for (const next of graph.getModuleInfo(one)?.importedIds ?? []) ids.add(next);
    return ids;
  };
  const lazyImportsOf = (modules: Set<string>) =>
    [...modules].filter((id) => !ENTRY.test(id)).flatMap((id) => graph.getModuleInfo(id)?.dynamicallyImportedIds ?? []);
  const story = reachedFrom([pages.story]);
  const home = reachedFrom([pages.home, ...[...story].filter((id) => REPLAY_HELPERS.test(id))], STORY_ENTRIES);
  const sandboxes = lazyImportsOf(home).flatMap((id) => {
    const sandbox = SANDBOX.exec(id)?.[1];
    return sandbox === undefined ? [] : [[sandbox, reachedFrom([id])] as [string, Set<string>]];
  });
  const later = lazyImportsOf(story);
  return {
    home,
    story,
    later: reachedFrom(later),
    stages: reachedFrom(later.filter((id) => STAGE.test(id))),
    sandboxes,
  };
}
