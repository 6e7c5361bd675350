/** Finds sibling folders, at any depth, that import each other directly or through other siblings. */
import type { IModule } from "dependency-cruiser";

const TESTS = /(?:\.test\.tsx?|\/testing\.ts)$/;

/** @returns one message for each pair of folders on a cycle, with an import that connects them */
export function folderCycles(modules: readonly IModule[]): string[] {
  const graph = new Map<string, Map<string, string>>();
  for (const { source, dependencies } of modules.filter((module) => !TESTS.test(module.source)))
    for (const { resolved } of dependencies) {
      const [from, to] = siblingFolders(source, resolved) ?? [];
      if (from !== undefined && to !== undefined) graph.getOrInsert(from, new Map()).set(to, `${source} → ${resolved}`);
    }
  return [...graph].flatMap(([from, imports]) =>
    [...imports]
      .filter(([to]) => reachable(graph, to).has(from))
      .map(([to, example]) => `${example}: folder cycle between ${from} and ${to}`),
  );
}

/** @returns the folders at which two paths diverge, or null if one file is in their common folder */
function siblingFolders(one: string, other: string): [string, string] | null {
  const [a, b] = [one.split("/"), other.split("/")];
  const depth = a.findIndex((name, i) => name !== b[i]) + 1;
  return depth > 0 && depth < Math.min(a.length, b.length)
    ? [a.slice(0, depth).join("/"), b.slice(0, depth).join("/")]
    : null;
}

function reachable(graph: ReadonlyMap<string, ReadonlyMap<string, unknown>>, start: string) {
  const seen = new Set([start]);
  for (const folder of seen) for (const next of graph.get(folder)?.keys() ?? []) seen.add(next);
  return seen;
}
