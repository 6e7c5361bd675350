import { describe, expect, it } from "vitest";
import { MS } from "../base/units.ts";
import { chartOf, runOf, traceOf } from "./testing.ts";
import { traceText } from "./trace-text.ts";

const RUN = runOf("figure-8");

describe("JSON Lines", () => {
  it.each(["figure-8", "one-put"])("%s: has every event with its cause, and bytes in hexadecimal", (id) => {
    const run = runOf(id);
    const text = traceText(run, { from: 0, to: run.until }, "jsonl");
    const read = text
      .trimEnd()
      .split("\n")
      .map((line): unknown => JSON.parse(line));
    expect(read).toMatchObject(traceOf(run).map((traced) => ({ ...traced, event: { type: traced.event.type } })));
    expect(text).toMatch(/\{"hex":"[\da-f]+"\}/u);
  });
});

describe("the ShiViz format", () => {
  function read(from: number) {
    const [pattern, delimiter, ...lines] = traceText(RUN, { from, to: RUN.until }, "shiviz").trimEnd().split("\n");
    expect(delimiter).toBe("");
    return lines.map((line) => {
      const { host = "", clock = "", id, event } = new RegExp(`^${pattern}$`).exec(line)?.groups ?? {};
      return { host, event, id: Number(id), clock: JSON.parse(clock) as Record<string, number> };
    });
  }

  it.each([0, 900 * MS])(
    "from %i µs: each host's clock counts from 1 without gaps, and refers only to exported events",
    (from) => {
      const counts = new Map<string, number>();
      for (const { host, clock, event } of read(from)) {
        counts.set(host, (counts.get(host) ?? 0) + 1);
        expect([clock[host], event?.length === 0]).toEqual([counts.get(host), false]);
        expect(Object.entries(clock).filter(([other, time]) => time > (counts.get(other) ?? 0))).toEqual([]);
      }
      expect(counts.size).toBeGreaterThan(3);
    },
  );

  it("has an edge exactly where the diagram has a message that arrives", () => {
    const [events, { messages }] = [read(0), chartOf(RUN)];
    const clocks = new Map<string, Record<string, number>>();
    for (const { host, id, clock } of events) {
      const [row, known] = [messages.ended.indexOf(id), { ...clocks.get(host) }];
      const senderClock = messages.lost[row] === 0 ? events[(messages.sent[row] ?? 0) - 1]?.clock : {};
      for (const [other, time] of Object.entries(senderClock ?? {})) known[other] = Math.max(known[other] ?? 0, time);
      expect(clock).toEqual({ ...known, [host]: (known[host] ?? 0) + 1 });
      clocks.set(host, clock);
    }
  });
});
