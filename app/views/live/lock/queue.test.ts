import { expect, it } from "vitest";
import { labView } from "../../../playback/store/testing.ts";
import type { LockRow } from "../../../shared/view/lock-facts.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { emptyText, placeOf } from "./queue.tsx";

it("says that nothing is stored only if no server has a copy", () => {
  const textWith = (copies: object, replaced: string[] = []) =>
    emptyText(LOCK_MESSAGES.en, labView({ lock: "job", copies } as never), replaced as never);
  expect([textWith({}), textWith({ n2: "c1" })]).toEqual(["Nothing is stored for job.", "The servers have no holder."]);
  expect(textWith({ n1: "c3" }, ["n1"])).toBe("The key on n1 no longer counts, because n1 has been replaced.");
});

it("gives a lost entry no place in the queue", () => {
  const rows = [{ place: null }, { place: {} }, { place: {} }] as LockRow[];
  expect(rows.slice(1).map((row) => placeOf(row, rows))).toEqual([1, 2]);
});
