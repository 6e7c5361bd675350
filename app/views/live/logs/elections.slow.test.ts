/** The warning must never be false, so it is compared with a model of Raft and with the simulator. */
import { expect, it } from "vitest";
import { rngFor } from "../../../../engine/base/rng.ts";
import { type Command, MS } from "../../../../engine/index.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { impossibleElection } from "./elections.ts";
import { logsOf, matchingStates, reachableStates } from "./testing.ts";

const warns = (state: string): boolean => impossibleElection(logsOf(state)) !== null;

it.each([
  { members: 3, terms: 6, entries: 3 },
  { members: 5, terms: 4, entries: 2 },
])("no state that $members members reach in $terms terms gets a warning", (bounds) => {
  expect([...reachableStates(bounds)].filter(warns)).toEqual([]);
});

it("three members with up to three entries of four terms get a warning whenever the model cannot reach their logs", () => {
  const bounds = { members: 3, terms: 4, entries: 3 };
  // Later leaders can copy entries without leaving any of their own.
  const reachable = reachableStates({ ...bounds, terms: 6 });
  expect(matchingStates(bounds).filter((state) => !reachable.has(state) && !warns(state))).toEqual([]);
});

it.each([3, 5, 7].flatMap((members) => [true, false].map((hasNoOps) => ({ members, hasNoOps }))))(
  "simulated runs of $members members under faults never get a warning (no-ops: $hasNoOps)",
  async ({ members, hasNoOps }) => {
    let diverged = 0;
    for (let seed = 1; seed <= 4; seed++) {
      const rng = rngFor(seed, "typed logs");
      const played = new ScriptedRun(
        `run raft members=${members} seed=${seed} clients=3 checkQuorum=false snapshotEntries=10000`,
      );
      await played.advance(MS);
      const { memberIds, clientIds, settings } = played.view;
      if (!hasNoOps) played.run.command({ type: "settings", settings: { ...settings, broken: ["skip-no-op"] } });
      for (let step = 0; step < 120; step++) {
        const leaders = memberIds.filter((id) => played.view.members.get(id)?.role === "leader");
        const anyone = memberIds[rng.below(members)]!;
        const process = leaders[rng.below(leaders.length + 1)] ?? anyone;
        const side = memberIds.filter((id) => id === process || rng.below(5) === 0);
        const write: Command = {
          type: "write",
          client: clientIds[step % 3]!,
          member: process,
          value: `x=${step}`,
          immediate: true,
        };
        const faults: Command[][] = [
          [write],
          [{ type: "time-out", process: anyone }],
          [
            { type: "crash", process },
            { type: "restart", process },
          ],
          [
            { type: "heal" },
            { type: "partition", groups: [side, memberIds.filter((id) => !side.includes(id))] },
            write,
          ],
        ];
        for (const command of faults[rng.below(faults.length)]!) played.run.command(command);
        await played.advance(played.view.at + rng.between(1, 60) * MS);
        const logs = memberIds.map((id) => played.view.logs.get(id)?.cells.map(({ term }) => term) ?? []);
        expect(impossibleElection(logs), `seed ${seed}: ${JSON.stringify(logs)}`).toBeNull();
        if (logs.some((log) => logs.some((other) => log.some((term, i) => term !== (other[i] ?? term))))) diverged++;
      }
    }
    // Logs that never conflict would prove nothing.
    expect(diverged).toBeGreaterThan(10);
  },
);
