import { describe, expect, it } from "vitest";
import { splitInTwo } from "./in-two.ts";

describe("a label in a narrow space", () => {
  it.each([
    ["believes, wrongly", ["believes,", "wrongly"]],
    ["asks for the lock", ["asks for", "the lock"]],
    ["waits", ["waits"]],
    ["误以为自己持有锁", ["误以为自", "己持有锁"]],
    ["持有锁", ["持有锁"]],
  ])("%s is split into lines of similar length", (label, lines) => {
    expect(splitInTwo(label)).toEqual(lines);
  });
});
