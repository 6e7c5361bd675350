/** For the build: runs every story, and writes what came of them as JSON to the file that is named. */
import { writeFileSync } from "node:fs";
import { present } from "../base/assert.ts";
import { ALL_STORIES } from "../story/catalog.ts";
import { outcomeOf } from "../story/outcome/run.ts";

const outcomes = ALL_STORIES.map((story) =>
  outcomeOf(story).catch((cause: unknown) => Promise.reject(new Error(`story ${story.id}`, { cause }))),
);
writeFileSync(present(process.argv[2], "a file"), JSON.stringify(await Promise.all(outcomes)));
