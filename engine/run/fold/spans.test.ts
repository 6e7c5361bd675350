import { expect, it } from "vitest";
import { A, N1, N2 } from "../../labs/cases/parts.ts";
import { Spans } from "./spans.ts";

it("a long leadership stays after its end, while the spans that ended before it are dropped", () => {
  const spans = new Spans({ all: [], open: [] }, 2);
  spans.set(N1, "role", { kind: "leader", term: 1 }, 0, 0);
  for (const at of [1, 2, 3, 4]) spans.set(A, "liveness", at % 2 === 1 ? { kind: "paused" } : null, at, at);
  spans.set(N1, "role", null, 5, 5);
  spans.set(N2, "role", { kind: "leader", term: 2 }, 6, 6);
  expect(spans.state().all.map(({ process, from, to }) => [process, from, to])).toEqual([
    [N1, 0, 5],
    [A, 3, 4],
    [N2, 6, null],
  ]);
});
