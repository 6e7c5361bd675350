/** Under seeded random faults and commands, all that the whole stack's picture shows must be true of the members. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { slowDiskCommand } from "../../../app/playback/store/slowing.ts";
import { viewAt } from "../../../app/shared/view/replayed.ts";
import { linksOf } from "../../../app/views/stage/faults.ts";
import { describeStack } from "../../../app/views/picture/testing.ts";
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import { type Command, MS, type ProcessId, SECOND } from "../../../engine/index.ts";
import { DECLARED, labRunConfig, usualProgramOf, withClients, withProgram } from "../../../engine/api/lock-labs.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordedPlot } from "../../../engine/story/annotation.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { IS_LONG_TIER } from "../../../scripts/test/sample.ts";
import { ETCD } from "./stack/etcd/contract.ts";
import { pick } from "./stack/faults.ts";
import { missedWrongNames, QUEUE, seedsOf, TERMINALS, Watched } from "./stack/testing.ts";

const ON_ETCD = DECLARED.filter(({ lock }) => ["etcd", "kubernetes"].includes(lock.system));
/** The full tier takes the last program of each lock, and the long tier all. */
const CHECKED = ON_ETCD.filter(({ lock }, i) => lock !== ON_ETCD[i + 1]?.lock || IS_LONG_TIER);
const SEEDS = seedsOf(1);
const A = "c1" as ProcessId;
const N1 = "n1" as ProcessId;

beforeAll(() => loadLang("en"));

it.each(CHECKED.flatMap((program) => SEEDS.map((seed) => ({ ...program, seed }))))(
  "$id, seed $seed",
  async (program) => {
    const lab = withProgram(QUEUE.config.lab!, program);
    const watched = new Watched(ETCD, { seed: program.seed, config: labRunConfig(lab) });
    await watched.skip(lab.warmUp);
    await watched.watch(SECOND);
    await watched.suffer(rngFor(program.seed, program.id));
    await watched.watch(5 * SECOND);
    expect(watched.failures()).toBe("");
  },
);

it.each(SEEDS)("a queue that has run for two minutes, seed %d", async (seed) => {
  const watched = new Watched(ETCD, { ...QUEUE, seed });
  await watched.suffer(rngFor(seed, "unseen"), (span) => watched.skip(span));
  await watched.skip(120 * SECOND - watched.view.at);
  await watched.suffer(rngFor(seed, "long"));
  expect(watched.failures()).toBe("");
});

it("the contract catches every wrong name in the steps of a handover, an expiry and an election", async () => {
  const watched = new Watched(ETCD, QUEUE);
  await watched.skip(40 * SECOND);
  const { missed, planted } = await missedWrongNames(watched, async () => {
    await watched.watch(6 * SECOND);
    watched.command({ type: "pause", process: watched.view.lab!.queue[0]!.client! }, { type: "crash", process: N1 });
    await watched.watch(10 * SECOND);
  });
  expect(missed, missed.join()).toEqual([]);
  expect(planted).toBeGreaterThan(12);
});

it.each<[string, Command[], number]>([
  ["A’s key stays until the leader hears that a majority has it", [{ type: "pause", process: A }], 9],
  ["The leader, n1, is paused", [{ type: "pause", process: "n1" as ProcessId }], 1],
  ["B’s watch is on n2, which reaches no leader", [{ type: "cut", links: linksOf(N1, ["n2" as ProcessId]) }], 5],
  ["B’s lease has expired, so it is no longer queued", [{ type: "cut", links: linksOf(N1, ["n2" as ProcessId]) }], 16],
  ["B has crashed, but its key is still queued", [{ type: "crash", process: "c2" as ProcessId }], 1],
  ["The cluster has no leader", [{ type: "crash", process: "n1" as ProcessId }], 1],
  [
    "A’s unlock went to n1, which has no quorum",
    [{ type: "partition", groups: [["n1"], ["n2", "n3"]] as ProcessId[][] }],
    9,
  ],
  ["n2 and n3 are paused", ["n2", "n3"].map((id) => ({ type: "pause", process: id as ProcessId })), 4],
  [
    "n2’s disk takes up to 15\u00a0s for an fsync",
    ["n1", "n2"].map((id) => slowDiskCommand(15 * SECOND, id as ProcessId, QUEUE.config.disk)),
    9,
  ],
])("the queue says: %s", async (sentence, commands, seconds) => {
  const watched = new Watched(ETCD, QUEUE);
  // After a partition at this time, the old leader still answers a renewal when the new one has been elected.
  await watched.skip(7_500 * MS);
  for (const command of commands) watched.run.command(command);
  await watched.watch(seconds * SECOND);
  expect(watched.failures()).toBe("");
  expect([...watched.said]).toContain(sentence);
});

it.each(["etcd-fair", "etcd-txn", "optimistic", "kube-lease"])(
  "a story of %s shows what the live run did",
  async (id) => {
    const lab = withClients(withProgram(QUEUE.config.lab!, usualProgramOf(id)), id === "etcd-fair" ? 5 : 3);
    const spec = { seed: 2, config: labRunConfig(lab) };
    const watched = new Watched(ETCD, spec);
    const views = [];
    await watched.skip(lab.warmUp);
    for (const process of [null, watched.view.status.leader, A]) {
      if (process) watched.run.command({ type: "crash", process });
      for (let ms = 0; ms < 8_000; ms++) {
        const before = watched.view.etcd!.entries;
        await watched.skip(MS);
        if (watched.view.etcd!.entries !== before) views.push(watched.view);
      }
    }
    const plot = recordedPlot(
      { spec, commands: watched.run.commands },
      { origin: 0, start: 4, end: 29, show: "stack" },
    );
    const replay = recordReplay(ALL_SYSTEMS, plot);
    expect(views.length).toBeGreaterThan(10);
    for (const view of views) expect(describeStack(viewAt(replay, view.at), "en")).toEqual(describeStack(view, "en"));
  },
);

function randomTransaction(rng: Rng) {
  const keys = ["a", "b", "x/c", "y/c"];
  const branch = () =>
    keys.flatMap((key) => pick(rng, [[], [], `put ${key} 1`, `put ${key} 2`, `del ${key}`, `get ${key}`]));
  return ["txn -i", `value("${pick(rng, keys)}") = "1"`, "", ...branch(), "", ...branch(), ""];
}

const COMMANDS = [
  "put a 1",
  "put a 2",
  "put x/c 1",
  "put x/d 2",
  "del a",
  "del nokey",
  "del x/ --prefix",
  "get a",
  "get x/ --prefix",
  "get a --consistency=s",
  "put a 3 --lease=1234",
  "lease revoke 1234",
  "lease grant 2",
  "L=$(lease grant 3 | cut -d' ' -f2); put b 1 --lease=$L",
  "lease revoke $L",
  "version",
  "ptu a 1",
];

it.each(SEEDS.flatMap((seed) => [2 * seed, 2 * seed + 1]))("random etcdctl commands, seed %d", async (seed) => {
  const rng = rngFor(seed, "commands");
  const watched = new Watched(ETCD, { ...TERMINALS, seed });
  const type = async (span: number) => {
    watched.type(rng.between(0, 3) === 0 ? randomTransaction(rng).join("\n") : pick(rng, COMMANDS));
    await watched.watch(span);
  };
  await watched.skip(5 * SECOND);
  watched.type('watch "" --prefix');
  await watched.watch(SECOND);
  for (let i = 0; i < 40; i++) await type(pick(rng, [200 * MS, 200 * MS, 5 * SECOND]));
  await watched.suffer(rng, type);
  expect(watched.failures()).toBe("");
  for (const pattern of [/^try to put /, /^Watch events were sent/, /had no effect$/, /lease expired$/])
    expect([...watched.said]).toContainEqual(expect.stringMatching(pattern));
});

it.each(SEEDS.flatMap((seed) => [0, 1, 2, 3, 4, 5].map((i) => 6 * seed + i)))(
  "the healed queue moves again, seed %d",
  async (seed) => {
    const watched = new Watched(ETCD, QUEUE);
    await watched.skip(6 * SECOND);
    await watched.suffer(rngFor(seed, "queue"), (span) => watched.skip(span));
    const healedAt = watched.view.at;
    await watched.skip(50 * SECOND);
    const writers = watched.view.lab!.resource!.writes.filter(({ at }) => at > healedAt).map(({ client }) => client);
    expect(new Set(writers).size).toBe(3);
  },
);
