/** index.html serves many routes, and would ask for a route's files only after its own have run. */
import { withScriptBefore } from "../vite/policy.mjs";

/** @type {readonly [query: RegExp, module: string][]} The first match counts. A wrong one only costs a download. */
const ROUTES = [
  // A story's page shares this chunk with index.html, so the manifest has only its file's name.
  [/[?&]story=/, "_main-"],
  [/^(?=.*[?&]sandbox=etcd)(?=.*[?&]stack)/, "app/pages/home/first/etcd-stack.ts"],
  [/[?&]sandbox=etcd/, "app/pages/home/first/etcd.ts"],
  [/^(?!.*[?&](?:edit|find)).*[?&]sandbox=locks/, "app/pages/home/first/locks.ts"],
  [/[?&]sandbox(?:=raft|=)?(?:&|$)/, "app/pages/home/first/raft.ts"],
];

/**
 * Adds a script that asks for the route's files at once. It follows the page's own scripts, which are the largest.
 *
 * @param {string} index
 * @param {import("vite").Manifest} manifest
 */
export function withPreloads(index, manifest) {
  const filesOf = (/** @type {string} */ module) => {
    const keys = new Set([Object.keys(manifest).find((key) => key.startsWith(module)) ?? module]);
    for (const key of keys) for (const imported of manifest[key]?.imports ?? []) keys.add(imported);
    const files = [...keys].flatMap((key) => {
      const chunk = manifest[key];
      if (chunk === undefined) throw new Error(`The build has no chunk for ${key}.`);
      return [chunk.file, ...(chunk.css ?? [])];
    });
    return [...new Set(files)].filter((file) => !index.includes(file)).join(" ");
  };
  const routes = ROUTES.map(([query, module]) => `[${String(query)},"${filesOf(module)}"]`);
  const link = '{...(file.endsWith(".css")?{rel:"preload",as:"style"}:{rel:"modulepreload"}),crossOrigin:"",href:file}';
  const script =
    `for(const file of[${routes.join()}].find(([query])=>query.test(location.search))?.[1].split(" ")??[])` +
    `document.head.append(Object.assign(document.createElement("link"),${link}))`;
  return withScriptBefore(index, script, '<link rel="stylesheet"');
}
