import { readdirSync, readFileSync } from "node:fs";
import { expect, expectTypeOf, it } from "vitest";
import { LAB_PROGRAMS } from "../../labs/processes.ts";
import type { SimCore } from "../../bus/core.ts";
import type { Out } from "../../bus/process.ts";
import { BACKING_SYSTEMS } from "../all/about.ts";
import { CLUSTER_SYSTEMS } from "../all/running.ts";

const ROOT = new URL("../../../", import.meta.url);
const MACHINERY = ["bus", "replica", "trace", "invariants", "systems/contract", "labs", "run", "worker"].map(
  (folder) => `engine/${folder}/`,
);
/** What is about one lock or one story, and what chooses a page and its panels. */
const MAY_NAME = /\/(locks|cases|steps|listings|generated)\/|(\.test|testing|store\/subject|store\/selectors)\.ts$/;
/** Comments, and the timing profile that is called after etcd. */
const NO_NAMING = /\/\*[^]*?\*\/|\/\/.*|timing: "etcd"|etcd: \{ tick|"wide"(,| \|) "etcd"/g;

it.each([...MACHINERY, "app/playback/store/"])("%s is not a system name", (folder) => {
  const names = new RegExp([...BACKING_SYSTEMS, "redlock"].join("|"), "i");
  const files = readdirSync(new URL(folder, ROOT), { recursive: true, encoding: "utf8" })
    .map((name) => folder + name.replaceAll("\\", "/"))
    .filter((file) => file.endsWith(".ts") && !MAY_NAME.test(file));
  expect(files).not.toEqual([]);
  expect(files.filter((file) => names.test(readFileSync(new URL(file, ROOT), "utf8").replace(NO_NAMING, "")))).toEqual(
    [],
  );
});

it("no two programs share a name", () => {
  const all = new Set([...LAB_PROGRAMS, ...Object.values(CLUSTER_SYSTEMS).flatMap(({ programs }) => programs)]);
  expect(new Set(Array.from(all, ({ name }) => name)).size).toBe(all.size);
});

it("an undeclared event does not compile", () => {
  type Taken = Parameters<SimCore["emit"]>[1];
  expectTypeOf<Parameters<NonNullable<Out["emit"]>>[0]>().toEqualTypeOf<Taken>();
  expectTypeOf<{ type: "held-back"; on: true }>().toExtend<Taken>();
  expectTypeOf<{ type: "held-back" }>().not.toExtend<Taken>();
  expectTypeOf<{ type: "made-up" }>().not.toExtend<Taken>();
});
