import { expect, it } from "vitest";
import type { LabView, ProcessId } from "../../../engine/index.ts";
import { EMPTY_MIRROR } from "../../playback/store/mirror.ts";
import { labClientView, labView } from "../../playback/store/testing.ts";
import { lockSummarySelector } from "./summary.ts";

/** A lab in which `holder` holds, and knows it or not; null: nobody does. */
function lab(holder: string | null, knows = true): LabView {
  const hold = { client: holder as ProcessId, identity: "k", token: "1", from: 0, to: null, event: 1 };
  return labView({
    clients: ["c1", "c2"].map((id) =>
      labClientView(id, { standing: id === holder ? (knows ? "holder" : "unaware") : "waiting" }),
    ),
    held: holder === null ? [] : [hold],
  });
}

const state = (at: number, shown: LabView, playing = true) =>
  ({ view: { ...EMPTY_MIRROR, at, lab: shown }, playing, speed: 1 }) as const;

it("while time runs, a lock that changes hands goes from one holder to the next", () => {
  const say = lockSummarySelector();
  expect(say(state(0, lab("c1")))?.verdict).toMatchObject({ is: "holder", id: "c1" });
  expect(say(state(10_000, lab(null)))?.verdict).toMatchObject({ is: "holder", id: "c1" });
  expect(say(state(20_000, lab("c2", false)))?.verdict).toMatchObject({ is: "holder", id: "c1" });
  expect(say(state(30_000, lab("c2")))?.verdict).toMatchObject({ is: "holder", id: "c2" });
});

it("reports only lasting states during playback, and every state when stepping", () => {
  const say = lockSummarySelector();
  say(state(0, lab("c1")));
  say(state(10_000, lab(null)));
  expect(say(state(400_000, lab(null)))?.verdict).toEqual({ is: "free" });
  expect(say(state(400_010, lab("c2", false), false))?.verdict).toMatchObject({ is: "unaware", id: "c2" });
});
