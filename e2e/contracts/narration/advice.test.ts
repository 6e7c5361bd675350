/** The stories and the docs attach conditions to their advice. Each condition is run here, with and without it. */
import { describe, expect, it } from "vitest";
import { languagesFor, listingOf } from "../../../app/views/live/panels/code/listings.ts";
import { SECOND } from "../../../engine/base/units.ts";
import type { LabConfig } from "../../../engine/labs/config.ts";
import { redissonLab } from "../../../engine/labs/locks/redisson/labs.ts";
import { A, at, N1, N2, N3, seconds, who } from "../../../engine/labs/cases/parts.ts";
import { crashAt, psql, sqlLab } from "../../../engine/labs/cases/postgres.ts";
import type { StoryStep } from "../../../engine/labs/case.ts";
import type { TraceEvent } from "../../../engine/bus/events.ts";
import { caseNamed } from "../../../engine/story/cases.ts";
import { plotOf } from "../../../engine/story/story.ts";
import { scenarioOf } from "../../../engine/verify/lab-case.ts";
import { run } from "../../../engine/verify/run.ts";
import { replayOf } from "../../../scripts/test/replays.ts";

function simulate(lab: LabConfig, steps: readonly StoryStep[], endsAt: number) {
  const trace: TraceEvent[] = [];
  const scenario = { ...scenarioOf({ id: "advice", lab, seed: 1, steps, endsAt, expect: [] }), properties: [] };
  // The simulator reuses the envelope of its events.
  const { lab: view } = run(scenario, { listener: (event) => void trace.push({ ...event }) });
  const eventsFrom = (second: number) =>
    trace.filter((one) => one.at >= lab.warmUp + second * SECOND).map(({ event }) => event);
  return { view, eventsFrom };
}

describe("Redisson", () => {
  const holder = (servers: number) =>
    redissonLab("watchdog", [who(0.5)], { ttl: seconds(3), work: seconds(20) }, { servers });

  it("keeps its replica check off after the replica returns", () => {
    const lateCommands = (...steps: StoryStep[]) =>
      simulate(holder(2), steps, 18)
        .eventsFrom(12)
        .flatMap((event) => (event.type === "redis-command" ? (event.args[0] ?? []) : []));
    const afterOutage = lateCommands(crashAt(0, N2), at(2, { type: "restart", process: N2 }));
    expect(lateCommands()).toContain("WAIT");
    expect(afterOutage).toContainEqual(expect.stringMatching(/^EVAL/));
    expect(afterOutage).not.toContain("WAIT");
  });

  it("does not interrupt a holder whose renewals fail", () => {
    const { view } = simulate(holder(1), [at(1, { type: "partition", groups: [[A], [N1]] })], 25);
    const lengthOf = (spans: readonly { from: number; to: number | null }[] = []) =>
      spans.map(({ from, to }) => Math.round((Number(to) - from) / SECOND));
    expect([lengthOf(view?.held), lengthOf(view?.believed)]).toEqual([[3], [20]]);
  });
});

describe("a PostgreSQL row lock with a token", () => {
  it("refuses the late write that gets through without the token", () => {
    const lostUpdates = (program: string, fenced: boolean) => {
      const lab = sqlLab(program, [who(0, { work: seconds(3), writes: [seconds(2)] }), who(1)], {
        idleTimeout: seconds(5),
        fenced,
      });
      const { view } = simulate(
        lab,
        [at(1, { type: "pause", process: A }), at(15, { type: "resume", process: A })],
        20,
      );
      return view?.resource?.writes.filter(({ fate }) => fate === "stale").length;
    };
    expect([lostUpdates("pg-row-published", false), lostUpdates("pg-row-mended", true)]).toEqual([1, 0]);
  });

  it.each(languagesFor("pg-row-mended"))("obtains the token first, and locks only at that token, in %s", (language) => {
    const code = listingOf("pg-row-mended", language).map(({ text }) => text);
    expect(code.join("\n")).toMatch(
      /RETURNING token.*(?:BEGIN|BeginTx|setAutoCommit\(false\)).*SELECT [^\n]* AND token = \S+ FOR UPDATE/s,
    );
  });
});

it("a majority commits only an entry of the leader's own term", () => {
  const story = caseNamed("figure-8");
  const violationIn = (branch?: string) => replayOf(plotOf(story, branch)).broken?.rule;
  expect([violationIn(), violationIn("kept")]).toEqual(["commit-own-term", undefined]);
});

describe("synchronous replication", () => {
  const WRITER = psql([1, "CREATE TABLE t (a integer)"]);
  const CANCELLER = psql([3, "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE query LIKE 'CREATE%'"]);
  const lab = (...clients: LabConfig["clients"]) =>
    sqlLab("pg-table-mended", clients, { servers: 3, synchronous: true });

  it("reports success for a commit whose wait is cancelled, although no replica has it", () => {
    const answers = (...others: LabConfig["clients"]) => {
      const { view } = simulate(lab(WRITER, ...others), [crashAt(0, N2), crashAt(0, N3)], 10);
      return view?.clients[0]?.variables.map(({ value }) => value);
    };
    expect([answers(), answers(CANCELLER)]).toEqual([[], ["CREATE TABLE"]]);
  });

  it("keeps a commit that the promoted replica confirmed, but not one whose wait was cancelled", () => {
    const readAfterFailover = (...lagging: (typeof N2)[]) => {
      const clients = [WRITER, psql([12, "SELECT count(*) FROM t"]), CANCELLER];
      const steps = [at(0.5, { type: "partition", groups: [[N1], lagging] }), crashAt(4, N1)];
      return simulate(lab(...clients), steps, 16)
        .view?.clients.slice(0, 2)
        .map(({ variables }) => variables[0]?.value);
    };
    expect([readAfterFailover(N2), readAfterFailover(N2, N3)]).toEqual([
      ["CREATE TABLE", "0"],
      ["CREATE TABLE", expect.stringContaining('"t" does not exist')],
    ]);
  });
});
