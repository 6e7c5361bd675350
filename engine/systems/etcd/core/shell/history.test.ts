import { expect, it } from "vitest";
import { EMPTY_HISTORY, entered, shownLine, walked } from "./history.ts";

it("history moves up and down, and restores the unfinished input", () => {
  const history = entered(entered(entered(EMPTY_HISTORY, "one"), "two"), "two");
  expect(history.lines).toEqual(["one", "two"]);
  const up = walked(history, -1, "dra");
  expect(shownLine(up)).toBe("two");
  expect(shownLine(walked(walked(up, -1, "two"), -1, "one"))).toBe("one");
  expect(shownLine(walked(up, 1, "two"))).toBe("dra");
});
