import { expect, it } from "vitest";
import type { ResourceView } from "../../../../engine/index.ts";
import { chooseFencing, toggleFencing } from "./fence-commands.ts";

const FILE = { id: "file", fenced: false } as ResourceView;

it.each([
  ["off", false, false],
  ["writes", true, false],
  ["reads", true, true],
])("the fencing “%s” checks writes: %s, and reads: %s", (fencing, on, reads) => {
  expect(chooseFencing(FILE, fencing)).toEqual({ type: "fence", process: "file", on, reads });
});

it.each([false, true])("the fencing switch flips from %s", (fenced) => {
  expect(toggleFencing({ ...FILE, fenced })).toEqual({ type: "fence", process: "file", on: !fenced });
});
