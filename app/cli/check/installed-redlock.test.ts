import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { librariesIn } from "../../../engine/systems/all/libraries.ts";
import { withInstalledRedlock } from "./installed-redlock.ts";

it.each([
  ["4.2.0", "", "redlock4"],
  ["v5.0.0-beta.2", "", "redlock"],
  ["4.2.0", "// lockstep: redlock 5", "redlock"],
  ["v5.0.0-beta.2", "// lockstep: redlock 4\r\n", "redlock4"],
])("with redlock %s installed and the marker %j, a check runs %s", (version, marker, library) => {
  const project = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rm(project, { recursive: true }));
  const folder = join(project, "node_modules", "redlock");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "package.json"), JSON.stringify({ version }));
  const source = `import Redlock from "redlock";\n${marker}`;
  const marked = withInstalledRedlock(source, join(project, "src", "lock.ts"));
  expect(librariesIn(marked)).toEqual([library]);
  expect(marked.startsWith(source)).toBe(true);
});
