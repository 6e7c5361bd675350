/**
 * `node scripts/report-cards.ts [PROGRAM…]`: searches lock programs, and records their report cards for
 * the page `compare/` and for the tests. Default: every program, which takes about fifteen minutes.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv } from "node:process";
import { exitWith, UserError } from "../bin/errors.mjs";
import { DECLARED } from "../engine/labs/catalog.ts";
import { cardOf } from "../engine/verify/search/testing.ts";
import { ROOT } from "./lib/files.ts";

const FILE = join(ROOT, "engine/verify/search/report-cards.json");
const all = DECLARED.filter(({ observes }) => observes === undefined).map(({ id }) => id);
const named = argv.slice(2);
const unknown = named.find((id) => !all.includes(id));
if (unknown !== undefined) exitWith(new UserError(`No program is called ${unknown}. There are: ${all.join(", ")}.`));

for (const id of named.length > 0 ? named : all) {
  const card = cardOf(id);
  const cards = { ...JSON.parse(readFileSync(FILE, "utf8")), [id]: card };
  writeFileSync(FILE, JSON.stringify(Object.fromEntries(all.map((one) => [one, cards[one]])), null, 2));
  console.log(`${id}: ${Object.keys(card.violations).join(", ") || "no violation"}`);
}
console.log("Run `npm run format` before you commit.");
