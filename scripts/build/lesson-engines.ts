/** The small engines of the lessons' pages. Each has one system, and only records runs. */
import { join } from "node:path";
import { write } from "../lib/files.ts";
import { packedText } from "../lib/packed-text.ts";
import { bundle } from "../vite/bundle.ts";
import { onlySystem } from "../vite/systems.ts";
import { withoutConsole } from "../vite/workers.ts";
import { LESSON_NEEDS } from "./lesson-needs.ts";
import type { Job } from "./targets.ts";

export async function buildLessonEngines({ files }: Job) {
  for (const name of new Set(LESSON_NEEDS.flatMap(({ engine }) => engine ?? []))) {
    const [system = "", extra] = name.split("-");
    const plugins = [onlySystem(system), ...(extra === "console" ? [] : [withoutConsole])];
    const { code } = await bundle("engine/worker/program-story.ts", "browser", { plugins });
    write(join(files, `engines/${name}.js`), `export default ${packedText(code)};`);
  }
}
