import type { Plugin } from "vite";
import { bundle } from "./bundle.ts";
import { onlySystem, sourceId } from "./systems.ts";
import { virtualModule } from "./virtual-module.ts";

const PREFIX = "\0virtual:worker-";
const CONSOLE = sourceId("engine/systems/etcd/core/ctl/console.ts");

/** etcdctl and the shell are a third of etcd's worker, and only the console imports them. */
export const withoutConsole: Plugin = {
  name: "without-console",
  enforce: "pre",
  load: (id) =>
    id === CONSOLE ? 'export function Console() { throw new Error("This worker has no console."); }' : undefined,
};

function recipeOf(name: string): { entry: string; plugins: Plugin[] } {
  if (name === "program-etcd") return { entry: name, plugins: [onlySystem("etcd"), withoutConsole] };
  if (name === "program-etcd-console") return { entry: "program-etcd", plugins: [onlySystem("etcd")] };
  return { entry: name, plugins: [] };
}

/**
 * `virtual:worker-NAME` is `engine/worker/NAME.ts` as the text of a classic script. Workers start from a blob of it,
 * because browsers refuse module workers and worker URLs on file:// and in sandboxed frames.
 */
export function workers(): Plugin {
  return virtualModule("worker", async function (id) {
    const { entry, plugins } = recipeOf(id.slice(PREFIX.length));
    const { code, moduleIds } = await bundle(`engine/worker/${entry}.ts`, "browser", { plugins });
    for (const file of moduleIds) if (!file.startsWith("\0")) this.addWatchFile(file);
    return `export default ${JSON.stringify(code)};`;
  });
}
