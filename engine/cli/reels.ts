/** For the build: prints the stories that have scenes, each with its film, as one line of JSON. */
import { SYSTEMS_KIT } from "../scenario/systems.ts";
import { COURSE } from "../story/catalog.ts";
import { shoot } from "../story/shoot.ts";

const json = JSON.stringify(COURSE.map((story) => ({ story, film: shoot(SYSTEMS_KIT, story) })));
// In ASCII: a pipe may cut a letter in two.
process.stdout.write(
  `${json.replaceAll(/[^ -~]/g, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`)}\n`,
);
