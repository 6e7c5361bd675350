/** What the whole-stack view says, checked against real runs. */
import { beforeAll, expect, it } from "vitest";
import { type Command, MS, type ProcessId, type RunSpec, SECOND } from "../../../../engine/index.ts";
import { Run } from "../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { loadStory, storyNamed } from "../../../playback/live/stories.ts";
import { FIRST_LOCK_STORY, SUBJECT_SPECS } from "../../../playback/live/subjects.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { leaderId } from "../../../shared/view/facts.ts";
import { linksOf } from "../../stage/faults.ts";
import { headlineOf } from "../../picture/headline/headline.ts";
import { entryText } from "../../picture/systems/etcd/entry-text.ts";
import { marksOf } from "../../picture/systems/etcd/marks.ts";
import { storeOn } from "../../picture/systems/etcd/member-store.ts";
import { namingOf } from "../../picture/systems/etcd/naming.ts";
import { slowDiskCommand } from "../../../playback/store/slowing.ts";
import { liveLanes } from "../timeline/live-lanes.ts";

const A = "c1" as ProcessId;
const LOCKS = loadStory(storyNamed(FIRST_LOCK_STORY)!).plot.spec;

beforeAll(() => loadLang("en"));

async function started(spec: RunSpec) {
  const run = new Run(spec, [], undefined, ALL_SYSTEMS);
  const view = () => applyDelta(EMPTY_MIRROR, run.keyframe());
  const entries = () => [...view().etcd!.entries.values()];
  const wait = (span: number) => run.advance(run.position.at + span);
  const act = (command: Command) => expect(run.command(command)).toBeNull();
  await wait((spec.config.lab?.warmUp ?? 4 * SECOND) + SECOND);
  const leader = leaderId(view())!;
  return {
    run,
    view,
    entries,
    wait,
    act,
    leader,
    followers: view().memberIds.filter((id) => id !== leader),
    news: () => {
      const { title, detail } = headlineOf(view(), languageOf("en"));
      return `${title} ${detail}`;
    },
    words: () => entries().flatMap((entry) => entryText(entry, namingOf(view(), "en"))?.join(" ") ?? []),
    isolate: (id: ProcessId) => act({ type: "cut", links: linksOf(id, view().memberIds) }),
    type: async (text: string) => {
      act({ type: "console", client: A, input: { do: "line", text } });
      await wait(SECOND / 2);
    },
  };
}

it("entries name their owners and revisions, and a selection reaches every layer", async () => {
  const { view, entries, words, news } = await started(LOCKS);
  expect(words()).toEqual(["A", "B", "C"].flatMap((who) => [`grant ${who}’s lease`, `put ${who}’s key`]));
  expect(entries().map(({ revision }) => revision)).toEqual([null, null, 2, null, 3, null, 4]);
  expect(entries().every(({ stage }) => stage === "applied")).toBe(true);
  expect(news()).toBe("A holds the lock B and C are queued.");
  const { keys, lease } = entries()[4]!;
  const ofB = { client: new Set(["c2"]), key: new Set(keys), lease: new Set([lease]), entry: new Set(["1/4", "1/5"]) };
  for (const [kind, id] of [
    ["client", "c2"],
    ["key", keys[0]!],
    ["lease", lease!],
  ] as const)
    expect(marksOf(view().etcd!, { kind, id })).toEqual(ofB);
  expect(marksOf(view().etcd!, { kind: "entry", id: "1/5" })).toEqual({ ...ofB, entry: new Set(["1/5"]) });
});

it("an expired lease keeps its key until the revocation commits", async () => {
  const { run, view, entries, words, wait, act, news } = await started(LOCKS);
  act({ type: "pause", process: A });
  await run.advance(view().lab!.queue[0]!.expiresAt!);
  expect(news()).toMatch(/^A’s lease has expired. B must wait for Raft. The leader looks/);
  while (entries().length < 8) await wait(MS / 2);
  expect([words().at(-1), news()]).toEqual(["expire A’s lease", expect.stringContaining("as entry 8")]);
  const seen = [];
  do seen.push(`${entries()[7]!.stage} ${view().lab!.queue[0]!.client}`);
  while (await run.step("stage:1/8"));
  expect(seen).toEqual(["proposed c1", "stored c1", "applied c2", "told c2"]);
});

it("without a quorum the holder's key outlasts its lease", async () => {
  const { view, wait, act, news, followers } = await started(LOCKS);
  for (const process of followers) act({ type: "crash", process });
  await wait(30 * SECOND);
  expect(news()).toMatch(/^The cluster has no quorum. A’s orphaned key blocks the lock/);
  expect(view().lab!.queue[0]!.client).toBe(A);
});

it("a partitioned member keeps old keys and leases, and compaction is admitted", async () => {
  const { view, wait, isolate, type, followers, leader } = await started(SUBJECT_SPECS.etcd);
  const on = (member: ProcessId) => storeOn(view(), view().etcd!, member);
  const factsOn = (member: ProcessId) => [
    on(member).etcd.keys.get("/jobs/backup")?.changes.at(-1)?.type,
    [...on(member).etcd.leases.values()].find(({ grantedTo }) => grantedTo === "api-3")?.state,
    on(member).isIncomplete,
  ];
  isolate(followers[0]!);
  await wait(10 * SECOND);
  expect(factsOn(followers[0]!)).toEqual(["put", "alive", false]);
  expect(factsOn(leader)).toEqual(["delete", "expired", false]);
  await type(`--endpoints=${leader}:2379 compaction ${view().etcd!.revision}`);
  expect([on(followers[0]!).isIncomplete, on(leader).isIncomplete]).toEqual([true, false]);
});

it("a watched entry ends as told, an idle one as no change, and a deposed leader's as lost", async () => {
  const { view, entries, words, wait, isolate, type, leader } = await started(SUBJECT_SPECS.etcd);
  const registrations = entries().filter(({ keys }) => keys[0]?.startsWith("/services/"));
  expect(registrations.map(({ stage }) => stage)).toEqual(["told", "told", "told"]);
  await type("del /no/such");
  isolate(leader);
  await type(`--endpoints=${leader}:2379 put doomed 1`);
  await wait(3 * SECOND);
  expect(words().slice(-2)).toEqual(["no change: such", "put doomed"]);
  expect(entries().find(({ keys }) => keys[0] === "doomed")?.stage).toBe("lost");
  expect(headlineOf(view(), languageOf("en")).detail).toBe(`etcdctl’s put went to ${leader}, which has no quorum.`);
});

it.each([
  ['mod("k") = "99"', "", 'mod_revision("k") = 99 was false: the key’s mod_revision was 3.'],
  [
    'ver("k") = "2"\ncreate("k") > "2"',
    "put k c",
    'create_revision("k") > 2 was false: the key’s create_revision was 2.',
  ],
  ['val("k") != "b"', "del k", 'value("k") != "b" was false: the key’s value was "b".'],
  ['val("k") > "a"\nver("k") < "2"', "get k", 'version("k") < 2 was false: the key’s version was 2.'],
  ['val("gone") != "x"', "", 'value("gone") != "x" was false: the key does not exist.'],
  [
    'create("gone") = "0"\nmod("gone") > "0"',
    "put gone 1",
    'mod_revision("gone") > 0 was false: the key does not exist, and its mod_revision counts as 0.',
  ],
  ['val("k") < "é"\nval("k") > "é"', "", "A comparison was false"],
])("the headline explains why %j fails", async (comparisons, otherwise, explanation) => {
  const { etcd } = SUBJECT_SPECS;
  const { view, type } = await started({ ...etcd, config: { ...etcd.config, etcd: { console: true } } });
  for (const line of ["put k a", "put k b"]) await type(line);
  await type(`txn <<EOF\n${comparisons}\n\nput won 1\n\n${otherwise}\n\nEOF`);
  expect(headlineOf(view(), languageOf("en")).detail).toContain(explanation);
  await type("get k");
  expect(headlineOf(view(), languageOf("en")).title).not.toContain("FAILURE");
});

it("two keys never share a name in the log", async () => {
  const { words, type } = await started(SUBJECT_SPECS.etcd);
  for (const key of ["/a/x", "/b/x"]) await type(`put ${key} 1`);
  expect(words().slice(-4)).toEqual(["put api-3", "put backup", "put a/x", "put b/x"]);
});

it("slow disks are named in the headline and on the timeline", async () => {
  const { run, view, wait, act, type } = await started(SUBJECT_SPECS.etcd);
  for (const id of view().memberIds.slice(0, 2)) act(slowDiskCommand(15 * SECOND, id, run.spec.config.disk));
  await type("put a 1");
  for (const span of [0, 6 * SECOND]) {
    await wait(span);
    expect(headlineOf(view(), languageOf("en")).title).toMatch(/n2 waits? for (?:its disk|their disks)/);
  }
  const lane = liveLanes(view(), view().at, languageOf("en")).at(-1)!;
  expect([lane.name, lane.bands.at(-1)!.label]).toEqual(["disks", "n1 and n2: slow"]);
});

it("a refused member comes with the remedy", async () => {
  const { view, wait, act, type } = await started(SUBJECT_SPECS.etcd);
  act({ type: "crash", process: "n3" as ProcessId });
  await wait(6 * SECOND);
  await type("member add n4 --peer-urls=http://n4:2380");
  expect(headlineOf(view(), languageOf("en")).detail).toMatch(/^Remove n3 first/);
});
