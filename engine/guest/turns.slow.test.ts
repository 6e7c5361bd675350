import { expect, it } from "vitest";
import { sample } from "../../e2e/fixtures/own-locks/samples.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { runTrial } from "../verify/search/lab/trial.ts";
import { searchOf } from "../verify/search/testing.ts";
import { compile } from "./compile.ts";
import { labOfText, programOf, runtime, START } from "./testing.ts";
import { RememberedGuest, TurnTree } from "./turns.ts";

it.each(["redis-expiry-in-value.js", "redlock", "etcd-buggy"])(
  "%s gets the same results without remembered turns",
  (name) => {
    const search = searchOf(labOfText(sample(name)));
    const runs = search.plan.jobs.flatMap((_, job) => (job % 37 === 5 ? search.run(job) : []));
    expect(runs.length).toBeGreaterThan(4);
    for (const { trial, failures, troubles, diagnosis, work } of runs)
      expect(runTrial(ALL_SYSTEMS, trial)).toMatchObject({ failures, troubles, work, ...(diagnosis && { diagnosis }) });
  },
);

it("a full tree forgets its turns, and an older checkpoint still continues", () => {
  const program = compile(programOf("for (let i = 0; ; i++) { await sleep(1); console.log(i, Date.now()); }"));
  const tree = new TurnTree((from) => runtime.guest(program, from), 5_000);
  const tick = (guest: RememberedGuest, id: number, wall = id) =>
    guest.input({ type: "due", id }, { mono: id, wall })[0];
  const guest = new RememberedGuest(tree);
  guest.input(START, { mono: 0, wall: 0 });
  tick(guest, 1);
  const early = guest.checkpoint();
  expect(tree.root.next).toHaveLength(1);
  for (let id = 2; id < 20; id++) tick(guest, id);
  expect(tree.root.next).toEqual([]);
  for (const wall of [7, 8])
    expect(tick(new RememberedGuest(tree, early), 2, wall)).toMatchObject({ text: `1 ${wall}` });
});
