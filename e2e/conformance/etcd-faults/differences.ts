/**
 * The fault matrix cells (one call to one member, under one cluster condition) in which Lockstep is known to differ
 * from etcd. They are parsed from the table in docs/reference/etcd.md, which is the only list.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

const DOCUMENT = join(import.meta.dirname, "../../../docs/reference/etcd.md");
/** | release | `condition` | `cell`, `cell` | reason | */
const ROW = /^\| *(3\.[\d.]+) *\| *`([\w-]+)` *\|([^|]+)\|/gmu;

export interface KnownDifference {
  readonly release: string;
  readonly condition: string;
  readonly cell: string;
}

export function knownDifferences(markdown = readFileSync(DOCUMENT, "utf8")): readonly KnownDifference[] {
  return [...markdown.matchAll(ROW)].flatMap(([, release = "", condition = "", cells = ""]) =>
    [...cells.matchAll(/`([^`]+)`/gu)].map(([, cell = ""]) => ({ release, condition, cell })),
  );
}
