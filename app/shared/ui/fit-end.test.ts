import { describe, expect, it } from "vitest";
import { fitEnd } from "./fit-end.ts";

/** Each letter six pixels wide; counts what it is asked. */
class TimeScale {
  letters = 0;
  asked = 0;
  measureText(text: string): TextMetrics {
    this.letters += text.length;
    this.asked += 1;
    return { width: 6 * text.length } as TextMetrics;
  }
}

describe("a name that does not fit", () => {
  it("keeps as much of its end as fits", () => {
    const timeScale = new TimeScale();
    expect(fitEnd(timeScale, "/registry/pods/web-1", 60)).toBe("…ods/web-1");
    expect(fitEnd(timeScale, "/web-1", 36)).toBe("/web-1");
    expect(fitEnd(timeScale, "/web-1", 0)).toBe("…1");
    expect(fitEnd(timeScale, "", 36)).toBe("");
  });

  it("is not cut in the middle of a character", () => {
    expect(fitEnd(new TimeScale(), "locks/🔒🔒🔒", 24)).toBe("…🔒");
  });

  it("takes no more work for a million characters than for a hundred", () => {
    const cost = (length: number) => {
      const timeScale = new TimeScale();
      expect(fitEnd(timeScale, "k".repeat(length), 104)).toBe(`…${"k".repeat(16)}`);
      return [timeScale.asked, timeScale.letters];
    };
    expect(cost(1_000_000)).toEqual(cost(105));
  });
});
