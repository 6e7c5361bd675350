/** Holds the table of incidents in docs/reference/etcd.md, which is the only list of the real figures. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { misfitsOf, rangesText } from "./figures.ts";
import { INCIDENTS, simulatedRanges } from "./simulated.ts";

const DOCUMENT = readFileSync(join(import.meta.dirname, "../../../docs/reference/etcd.md"), "utf8");
/** | incident | 1.0–1.5 s; 54–59 | Lockstep's figures | */
const ROW = /^\| ([^|]+?) +\| ([\d.–]+) s; ([\d–]+) +\| ([^|]+?) +\|$/gmu;
const ROWS = Array.from(DOCUMENT.matchAll(ROW), ([, name = "", gaps = "", failures = "", ours = ""]) => {
  const end = (place: number) => ({
    gap: Number(gaps.split("–").at(place)),
    failed: Number(failures.split("–").at(place)),
  });
  return { name, real: [end(0), end(-1)], ours };
});
const KNOWN_TO_DIFFER = "A replacement that adds first, unchecked";

it("the table has every incident", () => {
  expect(ROWS.map(({ name }) => name)).toEqual(Object.keys(INCIDENTS));
});

it.each(ROWS)("$name", async ({ name, real, ours }) => {
  const ranges = await simulatedRanges(name);
  expect(rangesText(ranges)).toBe(ours);
  for (const figures of real)
    expect(misfitsOf(figures, ranges)).toEqual(name === KNOWN_TO_DIFFER ? ["gap", "failed"] : []);
});
