import { expect, it } from "vitest";
import { reportText } from "./text.ts";

it.each([
  { kinds: ["never-released"], cell: "held", failsOnCells: true, flags: ["never-released"] },
  { kinds: ["never-released"], cell: "violated", failsOnCells: false, flags: ["never-released"] },
  { kinds: ["never-released"], cell: "violated", failsOnCells: true, flags: [] },
  {
    kinds: ["deletes-other", "deletes-other", "never-released", "no-grant"],
    cell: "held",
    failsOnCells: true,
    flags: ["deletes-other", "never-released"],
  },
  { kinds: ["no-grant"], cell: "held", failsOnCells: true, flags: [] },
])("the last line names --allow only if that makes the check pass: %o", ({ kinds, cell, failsOnCells, flags }) => {
  const mistakes = kinds.map((kind) => ({ kind }));
  const report = {
    verdict: "violated",
    lab: null,
    runs: 1,
    card: [{ verdict: cell }],
    mistakes,
    allowed: ["no-grant"],
  };
  expect(reportText(report as never, "", failsOnCells).match(/(?<=--allow )[\w-]+/g) ?? []).toEqual(flags);
});
