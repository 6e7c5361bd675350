import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { filterOf, isInCatalog, type NameKind } from "./catalog.ts";

const ENTRIES = readFileSync(new URL("testdata/catalog.txt", import.meta.url), "utf8")
  .trim()
  .split("\n");
const isListed = (entry: string) => isInCatalog(...(entry.split(" ") as [NameKind, string]));

it("the filter matches the one built from the recorded names", async () => {
  const header = "/** Generated from testdata/catalog.txt by `vitest run engine/systems/postgres/core/catalog -u`. */";
  await expect(`${header}\nexport const FILTER =\n  "${filterOf(ENTRIES)}";\n`).toMatchFileSnapshot(
    "catalog-filter.ts",
  );
});

it("contains every real name, with few false positives", () => {
  expect(ENTRIES.filter((entry) => !isListed(entry))).toEqual([]);
  expect(ENTRIES.filter((entry) => isListed(`${entry}_typo`)).length / ENTRIES.length).toBeLessThan(0.01);
});
