/** After a change to one of the runs, `vitest -u` records the table's answers again. */
import { describe, expect, it } from "vitest";
import { replayOf } from "../../../../scripts/test/replays.ts";
import { present } from "../../../base/assert.ts";
import { inMicros, SECOND } from "../../../base/units.ts";
import { A, at, B, before, N1 } from "../../../labs/cases/parts.ts";
import { Run } from "../../../run/run.ts";
import { ALL_SYSTEMS } from "../../../run/systems.ts";
import { accountIn } from "../../../systems/all/account.ts";
import { clientName } from "../../../trace/names.ts";
import { answerIn, filledTable } from "../../outcome-table.ts";
import type { RecordedAction } from "../../replay.ts";
import { runPlot } from "../../run-plot.ts";
import { type OutcomeRow, type Plot, plotOf } from "../../story.ts";
import { labPlot } from "./parts.ts";
import { HOLDERS, LATE_WRITE, TOLD } from "./same-fault-table.ts";
import { SAME_FAULT } from "./same-fault.ts";

const REDIS: Plot = plotOf(SAME_FAULT, "redis");
const EARLIER: Plot[] = [plotOf(SAME_FAULT), plotOf(SAME_FAULT, "zookeeper")];
const CRASHES: Plot[] = [...EARLIER, REDIS];
const PAUSES: Plot[] = CRASHES.map(({ spec }) =>
  labPlot(present(spec.config.lab, "a lab"), 100, [
    before("write", A, 0, "pause"),
    at(90, { type: "resume", process: A }),
  ]),
);

function cellsIn(index: number | null, actions: RecordedAction[] = []): string[][] {
  const { rows } = filledTable(SAME_FAULT.script.staging, index, replayOf(REDIS, actions));
  return rows.map(({ cells }) => cells.map(({ label }) => label[0]));
}

it("has recorded the answers of the runs that are not playing", async () => {
  const line = (name: string, row: OutcomeRow, plots: Plot[]): string =>
    `  "${name}": [${plots.map((plot) => JSON.stringify(answerIn(row, replayOf(plot))?.label[0])).join(", ")}]`;
  const lines = [line("told", TOLD, EARLIER), line("holders", HOLDERS, EARLIER), line("lateWrite", LATE_WRITE, PAUSES)];
  await expect(`{\n${lines.join(",\n")}\n}\n`).toMatchFileSnapshot("same-fault-outcomes.json");
});

describe("agrees with the sandbox's view of each run, which uses no replay and no fact", () => {
  async function viewOf(plot: Plot, seconds: number) {
    const run = new Run(plot.spec, runPlot(ALL_SYSTEMS, plot, []).commands, undefined, ALL_SYSTEMS);
    await run.advance(plot.startsAt + inMicros(seconds));
    const { lab, account } = accountIn(run.keyframe());
    const believers = present(lab, "a lab").clients.flatMap(({ id, believes }) => (believes ? clientName(id) : []));
    return { believers, writers: account.writes.flatMap(({ client, fate }) => (fate === "refused" ? [] : client)) };
  }

  it.each([0, 1, 2])("in column %i", async (column) => {
    const crash = CRASHES[column]!;
    const crashed = runPlot(ALL_SYSTEMS, crash, []).commands.find(({ command }) => command.type === "crash")!;
    const atCrash = await viewOf(crash, (crashed.at - crash.startsAt) / SECOND);
    const { believers } = await viewOf(crash, crash.endsAt);
    const { writers } = await viewOf(PAUSES[column]!, 100);
    expect(cellsIn(7).map((cells) => cells[column])).toEqual([
      atCrash.believers.includes("A") ? "Yes" : "No",
      believers.length === 1 ? `Only ${believers[0]}` : believers.join(" and "),
      writers.join() === [B, A].join() ? "Yes" : "No",
    ]);
  });
});

it("says what the two captions say: only Redis has two holders, and all three need fencing", () => {
  const crashes = [
    ["No", "No", "Yes"],
    ["Only B", "Only A", "A and B"],
  ];
  expect(cellsIn(6)).toEqual(crashes);
  expect(cellsIn(7)).toEqual([...crashes, ["Yes", "Yes", "Yes"]]);
});

it("leaves the stage to the picture in earlier scenes and in asides", () => {
  expect([cellsIn(5), cellsIn(null)]).toEqual([[], []]);
});

it("follows a reader's fault in the run that is playing", () => {
  expect(cellsIn(6, [{ at: SECOND / 4, command: { type: "crash", process: N1 } }])[0]).toEqual(["No", "No", "No"]);
  expect(cellsIn(6, [{ at: SECOND, command: { type: "crash", process: B } }])[1]).toEqual([
    "Only B",
    "Only A",
    "Only A",
  ]);
});
