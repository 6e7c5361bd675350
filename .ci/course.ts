/** Ships the stories that have scenes with the site, each with the film that the engine makes of it at build time. */
import type { Plugin } from "vite";
import { resultOf } from "./bundled.mjs";

interface Reel {
  readonly story: { readonly id: string; readonly script: { readonly title: unknown } };
}

const NAME = "virtual:course";

export function course(): Plugin {
  let filming: Promise<readonly Reel[]> | null = null;
  return {
    name: "course",
    resolveId: (id) => (id.startsWith(NAME) ? `\0${id}` : null),
    async load(id) {
      if (!id.startsWith(`\0${NAME}`)) return null;
      // The server of the sources films only what is opened.
      const reels = await (this.environment.mode === "dev" ? film(id.split("/")[1] ?? "first") : (filming ??= film()));
      const reel = reels.find(({ story }) => id === `\0${NAME}/${story.id}`);
      return reel === undefined ? indexOf(reels) : `export default ${parsed(reel)};`;
    },
    hotUpdate({ file, server }) {
      if (file.includes("/engine/story/")) void server.restart();
    },
  };
}

const film = (...ids: readonly string[]): Promise<readonly Reel[]> => resultOf("engine/cli/reels.ts", ...ids);

function indexOf(reels: readonly Reel[]): string {
  const rows = reels.map((reel, i) => {
    const { id, script } = reel.story;
    const load = i === 0 ? `async () => ({ default: ${parsed(reel)} })` : `() => import("${NAME}/${id}")`;
    return `{ id: "${id}", title: ${JSON.stringify(script.title)}, load: ${load} }`;
  });
  return `export const COURSE = [${rows.join()}];`;
}

/** Browsers read JSON faster than the same as a program. */
function parsed(value: unknown): string {
  return `JSON.parse(${JSON.stringify(JSON.stringify(value))})`;
}
