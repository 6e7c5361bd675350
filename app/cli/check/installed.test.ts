import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { joinSource, splitSource } from "../../../engine/labs/own/driver.ts";
import { librariesIn } from "../../../engine/systems/all/libraries.ts";
import { installedFor, otherVersionsIn, withInstalledRedlock } from "./installed.ts";

/** The path of src/lock.ts in a new project that has these versions in these folders. */
function fileIn(versions: Readonly<Record<string, string | undefined>>): string {
  const project = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rm(project, { recursive: true }));
  for (const [folder, version] of Object.entries(versions)) {
    mkdirSync(join(project, folder), { recursive: true });
    writeFileSync(join(project, folder, "package.json"), JSON.stringify({ version }));
  }
  return join(project, "src", "lock.ts");
}

it("reads the nearest version of each library, and skips one that is no version number", () => {
  const file = fileIn({
    "src/node_modules/redis": "4.7.1",
    "node_modules/redis": "5.0.0",
    "node_modules/@upstash/redis": "v10.0.0-rc.1+build",
    "node_modules/ioredis": "workspace:5",
    "node_modules/pg": "8.0.0 or so",
    "node_modules/etcd3": undefined,
    "node_modules/express": "5.0.0",
  });
  expect(installedFor(file)).toStrictEqual({ redis: "4.7.1", "@upstash/redis": "10.0.0-rc.1" });
});

it.each([
  ["4.2.0", "", "redlock4"],
  ["v5.0.0-beta.2", "", "redlock"],
  ["4.2.0", "// lockstep: redlock 5", "redlock"],
  ["v5.0.0-beta.2", "// lockstep: redlock 4\r\n", "redlock4"],
])("with redlock %s installed and the marker %j, a check runs %s", (version, marker, library) => {
  const source = `import Redlock from "redlock";\n${marker}`;
  const marked = withInstalledRedlock(source, fileIn({ "node_modules/redlock": version }));
  expect(librariesIn(marked)).toEqual([library]);
  expect(marked.startsWith(source)).toBe(true);
});

it.each([
  ["redlock is not installed", 'import "redlock";', {}],
  ["it does not import redlock", 'import "redis";', { "node_modules/redlock": "4.2.0" }],
])("leaves a source unmarked if %s", (_, source, versions) => {
  expect(withInstalledRedlock(source, fileIn(versions))).toBe(source);
});

it("marks the module, so that a draft of its driver stays unedited", () => {
  const driver = 'import "redlock";';
  const marked = withInstalledRedlock(
    joinSource({ module: "f();", driver }),
    fileIn({ "node_modules/redlock": "4.2.0" }),
  );
  expect(splitSource(marked)).toEqual({ module: "f();\n// lockstep: redlock 4\n", driver });
});

it("names only the libraries that ran in another version", () => {
  const source = 'import "redis"; import "redlock"; // lockstep: redlock 4';
  const runtime = { redis: "6.4.0", redlock: "5.0.0", redlock4: "4.2.0", pg: "8.23.1" };
  expect(otherVersionsIn(source, runtime, { redis: "4.7.1", redlock: "4.2.0", pg: "7.0.0" })).toEqual([
    { name: "redis", installed: "4.7.1", tested: "6.4.0" },
  ]);
});

it.each<[string, Record<string, string>, object[]]>([
  ['import "redis";', { "@redis/client": "1.6.1" }, [{ name: "@redis/client", installed: "1.6.1", tested: "6.4.0" }]],
  [
    'import "redis"; import "@redis/client";',
    { "@redis/client": "1.6.1" },
    [{ name: "@redis/client", installed: "1.6.1", tested: "6.4.0" }],
  ],
  ['import "redis";', { redis: "6.4.0", "@redis/client": "1.6.1" }, []],
  ...["5.4.0", "5.8.1", "5.8.0-beta.1"].map((installed): [string, Record<string, string>, object[]] => [
    'import "ioredis";',
    { ioredis: installed },
    [{ name: "ioredis", installed, tested: "5.8.0" }],
  ]),
  ['import "ioredis";', { ioredis: "10.0.0" }, [{ name: "ioredis", installed: "10.0.0", tested: "5.8.0" }]],
  ['import "ioredis";', { "@redis/client": "1.6.1" }, []],
  ['import "pg";', { pg: "7.0.0" }, []],
  ['import "ioredis"; upstash(redis);', { ioredis: "4.0.0", "@upstash/redis": "1.41.2" }, []],
  [
    'import "ioredis"; upstash(redis);',
    { "@upstash/redis": "2.0.0" },
    [{ name: "@upstash/redis", installed: "2.0.0", tested: "1.41" }],
  ],
  ['import "redis"; upstash(redis);', { redis: "4.7.1" }, [{ name: "redis", installed: "4.7.1", tested: "6.4.0" }]],
])("compares the libraries of the driver %j with %j", (driver, installed, others) => {
  const source = joinSource({ module: "", driver });
  expect(otherVersionsIn(source, { redis: "6.4.0", ioredis: "5.8.0" }, installed)).toEqual(others);
});
