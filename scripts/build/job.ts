/** Builds one target for `builder.ts`. A separate process keeps the server responsive and uses another core. */
import { constants, setPriority } from "node:os";
import { join } from "node:path";
import { exitWith } from "../../bin/errors.mjs";
import { savePackages } from "./notices.ts";
import { type Target, targetsFor } from "./targets.ts";

const { name, out, folders, options, lowPriority } = JSON.parse(process.argv[2] ?? "");
const { build, needs = [] } = targetsFor(options)[name] as Target;

// The pipe closes when the parent ends, however it ends.
process.stdin.on("end", () => process.exit(1)).resume();
if (lowPriority) setPriority(constants.priority.PRIORITY_LOW);

await build({ out, files: join(out, "files"), needs, folderOf: (need) => folders[needs.indexOf(need)] }).catch(
  exitWith,
);
savePackages(out);
process.exit(0);
