import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import type { TraceEvent } from "../bus/events.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { ChartBuilder } from "./builder.ts";
import { isFault } from "../trace/view.ts";
import { covers, OPEN } from "./chart.ts";
import { DetailBuilder } from "./detail.ts";
import { LaneIndex } from "./lanes.ts";
import { chartOf, runOf, traceOf } from "./testing.ts";

const RUN = runOf("pause-open-write");
const WHOLE = chartOf(RUN);

describe("a chart", () => {
  it("orders lanes as clients, resource, servers, and has none for an unstarted server", () => {
    expect(WHOLE.lanes.filter(({ used }) => used).map(({ name }) => name)).toEqual([
      "A",
      "B",
      "file",
      "n1",
      "n2",
      "n3",
    ]);
  });

  it("ends each message at its arrival, even if the receiver handles it later", () => {
    const arrivals = new Map<number, number>();
    for (const { event, at } of traceOf(RUN).toReversed())
      if (event.type === "delivered" || event.type === "buffered") arrivals.set(event.message, at);
    const { id, endsAt } = WHOLE.messages;
    expect(arrivals.size).toBeGreaterThan(1_000);
    expect([...arrivals].filter(([message, at]) => endsAt[id.indexOf(message)] !== at)).toEqual([]);
  });

  it("is the same if building was interrupted while the run advanced", () => {
    const builder = new ChartBuilder(ALL_SYSTEMS);
    expect(builder.chart(RUN, () => true)).toBeTypeOf("number");
    chartOf({ ...RUN, until: 12 * SECOND }, builder);
    expect(chartOf(RUN, builder)).toEqual(WHOLE);
  });

  it("shows the recovered entries after a crash that lost their unsynced replacements", () => {
    const detail = new DetailBuilder(new LaneIndex([], null), () => ({}) as never, String);
    const entry = (index: number, term: number) => ({ index, term, label: `${term}/${index}` });
    const events = [
      { type: "entries-shown", entries: [entry(1, 1), entry(2, 1)] },
      { type: "entries-truncated", from: 2 },
      { type: "entries-shown", entries: [entry(2, 2), entry(3, 2)] },
      { type: "recovered", snapshot: entry(0, 0), entries: [entry(1, 1), entry(2, 1)] },
    ];
    for (const [i, event] of events.entries()) detail.add({ id: i + 1, at: i, cause: 0, event } as TraceEvent, 0);
    const { to, index, term } = detail.tables().entries;
    const log = [...to].flatMap((end, row) => (end === OPEN ? [`${term[row]}/${index[row]}`] : []));
    expect(log).toEqual(["1/1", "1/2"]);
  });

  it("is rebuilt when earlier commands change", () => {
    const builder = new ChartBuilder(ALL_SYSTEMS);
    chartOf({ ...RUN, commands: [] }, builder);
    expect(chartOf(RUN, builder).bands).toEqual(WHOLE.bands);
    expect(chartOf({ ...RUN, commands: [] }, builder).notes.filter(isFault)).toEqual([]);
  });

  it.each([0, 21 * SECOND, RUN.until])(
    "for a very long run has the whole summary, and the detail around %i µs",
    (around) => {
      const { detail, events, first, bands, grants, account, notes } = chartOf(
        { ...RUN, around },
        new ChartBuilder(ALL_SYSTEMS, 500),
      );
      expect(covers(detail, around)).toBe(true);
      expect(events.size).toBeLessThan(550);
      expect(events.cause).toEqual(WHOLE.events.cause.slice(first - 1, first - 1 + events.size));
      expect([bands, grants, account, notes.filter(isFault)]).toEqual([
        WHOLE.bands,
        WHOLE.grants,
        WHOLE.account,
        WHOLE.notes.filter(isFault),
      ]);
    },
  );
});
