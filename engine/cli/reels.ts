/** For the build: writes the stories that have scenes as JSON to a file, each with its film; given ids, only those have one. */
import { writeFileSync } from "node:fs";
import { present } from "../base/assert.ts";
import { SYSTEMS_KIT } from "../scenario/systems.ts";
import { COURSE } from "../story/catalog.ts";
import { shoot } from "../story/shoot.ts";

const [file, ...ids] = process.argv.slice(2);
const reels = COURSE.map((story, i) => ({
  story,
  film:
    ids.length === 0 || ids.includes(story.id) || (i === 0 && ids.includes("first")) ? shoot(SYSTEMS_KIT, story) : null,
}));
writeFileSync(present(file, "a file"), JSON.stringify(reels));
