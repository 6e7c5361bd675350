import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { ProcessId } from "../../../../engine/index.ts";
import { HOLD_MS } from "../../../shared/ui/use-long-press.ts";
import { type Contact, Pointer } from "./pointer.ts";

const ON_N1 = { member: "n1" as ProcessId };
const FINGER = { device: "touch" };

function at(x: number, rest: Partial<Contact> = {}): Contact {
  const point = { x, y: 0 };
  return { pointer: 1, device: "mouse", main: true, onStage: point, inWindow: point, member: null, ...rest };
}

let heard: string[];
let pointer: Pointer;

beforeEach(() => {
  vi.useFakeTimers();
  heard = [];
  pointer = new Pointer({
    hover: ({ onStage }) => heard.push(`hover ${onStage.x}`),
    tap: ({ onStage }) => heard.push(`tap ${onStage.x}`),
    hold: (member) => heard.push(`hold ${member}`),
    draw: (path) => heard.push(path === null ? "erase" : `draw ${path.length}`),
    finish: (path) => heard.push(`finish ${path.map(({ x }) => x).join(" ")}`),
  });
});
afterEach(() => vi.useRealTimers());

describe("a pointer on the stage", () => {
  it("taps at the press position despite small movements", () => {
    pointer.down(at(10));
    pointer.move(at(16));
    pointer.up();
    expect(heard).toStrictEqual(["tap 10"]);
  });

  it("leaves a mouse click to the member's own handler, however long the press", () => {
    pointer.down(at(0, ON_N1));
    vi.advanceTimersByTime(HOLD_MS);
    pointer.up();
    expect([heard, pointer.swallowsClick()]).toStrictEqual([[], false]);
  });

  it("long-presses a member by touch, and suppresses the click that follows", () => {
    pointer.down(at(0, { ...ON_N1, ...FINGER }));
    vi.advanceTimersByTime(HOLD_MS);
    pointer.up();
    expect([heard, pointer.swallowsClick(), pointer.swallowsClick()]).toStrictEqual([["hold n1"], true, false]);
  });

  it("does not long-press after the finger is lifted", () => {
    pointer.down(at(0, { ...ON_N1, ...FINGER }));
    pointer.up();
    vi.advanceTimersByTime(HOLD_MS);
    expect(heard).toStrictEqual([]);
  });

  it("draws from a member without a long press or click, and ignores a second finger", () => {
    pointer.down(at(0, { ...ON_N1, ...FINGER }));
    pointer.down(at(90, { ...FINGER, pointer: 2, main: false }));
    pointer.move(at(99, { ...FINGER, pointer: 2 }));
    for (const x of [10, 12, 20]) pointer.move(at(x, FINGER));
    vi.advanceTimersByTime(HOLD_MS);
    pointer.up();
    expect([heard, pointer.swallowsClick()]).toStrictEqual([["draw 2", "draw 3", "erase", "finish 0 10 20"], true]);
  });

  it("discards a cancelled path, and returns to hovering", () => {
    pointer.down(at(0));
    pointer.move(at(30));
    pointer.cancel();
    pointer.up();
    pointer.move(at(40));
    expect(heard).toStrictEqual(["draw 2", "erase", "hover 40"]);
  });
});
