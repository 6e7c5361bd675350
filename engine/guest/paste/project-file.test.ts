import { expect, it } from "vitest";
import { projectFile } from "./project-file.ts";

it("parses each file of a project once", () => {
  const files = { "./a": "one;", "./b": "one; two;" };
  const first = projectFile(files, "./a");
  expect(first?.statements).toHaveLength(1);
  expect(projectFile(files, "./b")?.statements).toHaveLength(2);
  expect(projectFile(files, "./a")).toBe(first);
  expect(projectFile({ "./a": "" }, "./a")?.statements).toEqual([]);
});

it("gives undefined for a file that does not parse", () => {
  expect(projectFile({ "./a": "const = ;" }, "./a")).toBeUndefined();
});

it("lists the values that are assigned to a target, and its increments", () => {
  const file = projectFile({ "./a": "a.n = 1; b.n = 2; a.n === 3; a.n ??= 4; a.n++; b.n++;" }, "./a");
  expect(file?.assignedTo("a.n").map((one) => file.textOf(one))).toEqual(["1", "4", "a.n++"]);
});
