/** The small engines of the lessons' pages. Each has one system, and only records runs. */
import { join } from "node:path";
import { write } from "../lib/files.mjs";
import { packedText } from "../lib/packed-text.mjs";
import { bundle, importSource } from "../vite/bundle.mjs";
import { onlySystem } from "../vite/systems.mjs";
import { withoutConsole } from "../vite/workers.mjs";

/** @param {import("./targets.mjs").Job} job */
export async function buildLessonEngines({ files }) {
  /** @type {typeof import("./lesson-needs.ts")} */
  const { LESSON_NEEDS } = await importSource("scripts/build/lesson-needs.ts");
  for (const name of new Set(LESSON_NEEDS.flatMap(({ engine }) => engine ?? []))) {
    const [system = "", extra] = name.split("-");
    const plugins = [await onlySystem(system), ...(extra === "console" ? [] : [withoutConsole])];
    const { code } = await bundle("engine/worker/program-story.ts", "browser", { plugins });
    write(join(files, `engines/${name}.js`), `export default ${packedText(code)};`);
  }
}
