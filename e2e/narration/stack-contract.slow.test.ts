/** Under seeded random faults, the whole stack's headline, cells, key cards and tally must be true of the members. */
import { beforeAll, expect, it } from "vitest";
import { languageOf, loadLang } from "../../app/i18n/language.ts";
import { SUBJECT_SPECS } from "../../app/playback/live/subjects.ts";
import { applyDelta, EMPTY_MIRROR } from "../../app/shared/view/mirror.ts";
import { slowDiskCommand } from "../../app/playback/store/slowing.ts";
import { electionNews } from "../../app/views/stage/headline/election-news.ts";
import { diskNews, majorityText, stallNews } from "../../app/views/stage/waits/stalls.ts";
import { linksOf } from "../../app/views/stage/faults.ts";
import { hasLock } from "../../app/views/stage/lock/card-model.ts";
import { lockHeadline } from "../../app/views/stage/headline/lock-text.ts";
import { headlineOf } from "../../app/views/stage/headline/headline.ts";
import { chainOf } from "../../app/views/stage/stack/chains.ts";
import { summaryOf } from "../../app/views/stage/headline/summary.ts";
import { latestElection, resultText, slotsOf } from "../../app/views/live/raft/tally.ts";
import { cardFaces } from "../../app/views/stage/stack/picture/card-faces.ts";
import { keyCardsOn, stackModel } from "../../app/views/stage/stack/stack-model.ts";
import { namingOf } from "../../app/views/stage/stack/naming.ts";
import { storeOn } from "../../app/views/stage/stack/member-store.ts";
import { entryText } from "../../app/views/stage/stack/entry-text.ts";
import { describeStack } from "../../app/views/stage/stack/testing.ts";
import { viewAt } from "../../app/shared/view/replayed.ts";
import { type Rng, rngFor } from "../../engine/base/rng.ts";
import {
  clientName,
  type Command,
  entryId,
  isBlockingCall,
  isDown,
  MS,
  type ProcessId,
  type RunSpec,
  SECOND,
} from "../../engine/index.ts";
import { DECLARED, labRunConfig, usualProgramOf, withClients, withProgram } from "../../engine/lock-labs.ts";
import { Run } from "../../engine/scenario/run.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { caseNamed } from "../../engine/story/cases.ts";
import { recordedPlot } from "../../engine/story/annotation.ts";
import { recordReplay } from "../../engine/story/record-replay.ts";
import { Truth } from "./stack-truth.ts";
import { isTrueCell, isTrueSentence, namesKeys } from "./stack-words.ts";

const QUEUE = caseNamed("lock-queue").spec;
const ON_ETCD = DECLARED.filter(({ lock }) => ["etcd", "kubernetes"].includes(lock.system));
/** The full tier takes the last program of each lock, and the long tier all. */
const CHECKED = ON_ETCD.filter(({ lock }, i) => lock !== ON_ETCD[i + 1]?.lock || process.env["NARRATION"] === "all");
const SEEDS = Array.from({ length: Number(process.env["STACK_SEEDS"] ?? 1) }, (_, i) => i + 1);
const A = "c1" as ProcessId;
const N1 = "n1" as ProcessId;

beforeAll(() => loadLang("en"));

const pick = <Item>(rng: Rng, items: readonly Item[]) => items[rng.between(0, items.length - 1)]!;

class Watched {
  readonly run;
  readonly truth;
  view;
  readonly said = new Set<string>();
  readonly stalledSince = new Map<ProcessId, { what: string; at: number }>();
  readonly lies = new Map<string, number>();

  constructor(spec: RunSpec) {
    this.run = new Run(spec, [], undefined, ALL_SYSTEMS);
    this.truth = new Truth(this.run);
    this.view = applyDelta(EMPTY_MIRROR, this.run.keyframe());
  }

  async skip(span: number) {
    await this.run.advance(this.run.position.at + span);
    this.view = applyDelta(this.view, this.run.delta());
  }

  /** Looks at each change of an entry or an election, and twice a second. */
  async watch(span: number) {
    for (let passed = 0; passed < span; passed += 4 * MS) {
      const { etcd, candidacies } = this.view;
      await this.skip(4 * MS);
      const isMoving = [...this.view.flights.values()].some(({ kind }) => kind === "append-ok");
      const hasChanged = etcd?.entries !== this.view.etcd?.entries || candidacies !== this.view.candidacies;
      if (!hasChanged && !isMoving && passed % (500 * MS) !== 0) continue;
      await this.truth.read();
      this.checkHeadline();
      this.checkReasons();
      this.checkCells();
      this.checkKeys();
      this.checkTally();
    }
  }

  claim(text: string, isTrue: boolean) {
    this.said.add(text);
    if (!isTrue && !this.lies.has(text)) this.lies.set(text, this.view.at);
  }

  /** The lock's keys in the newest store. */
  get queue() {
    const { etcd } = this.view;
    const newest = this.truth.members.find(({ history }) => (history.at(-1)?.main ?? 1) === etcd!.revision);
    return newest?.keys.filter(({ key }) => this.isLocks(key));
  }

  isLocks(key: string) {
    const lock = this.view.lab?.lock ?? "";
    return key.startsWith(`${lock}/`) || key.endsWith(lock);
  }

  checkHeadline() {
    const { view, truth } = this;
    const english = languageOf("en");
    const news = electionNews(view, english) ?? diskNews(view, english);
    const summary = view.lab && summaryOf(view.lab, view.at);
    // Beliefs and lost updates are not in the members. The stories' contract checks those.
    const sound = summary && { ...summary, overlap: null, staleWriter: null };
    const { title, detail, topic } = headlineOf(view, english, { summary: sound, chain: chainOf(view) });
    const isAboutBeliefs = !view.lab || !hasLock(view.lab) || ["over", "overlap"].includes(summary!.verdict.is);
    const stall = stallNews(view, english);
    const texts = view.lab === null ? [news?.title, news?.detail, stall] : [];
    if (view.lab !== null)
      texts.push(...(topic === "lock" && isAboutBeliefs ? [majorityText(view, english), stall] : [title, detail]));
    if (sound !== null && !isAboutBeliefs) texts.push(...lockHeadline(english, sound));
    const owners = this.queue?.flatMap(({ lease, value }) => {
      // A program that ignores a failed grant puts its key without a lease.
      if (view.lab?.lab !== "kube-lease") return [truth.leaseOwners.get(lease) ?? clientName(value)];
      const { holderIdentity } = JSON.parse(value).spec;
      return holderIdentity ? [truth.leaseOwners.get(holderIdentity)] : [];
    });
    for (const sentence of texts.flatMap((text) => text?.split(/\.(?: |$)/) ?? []).filter(Boolean))
      this.claim(sentence, isTrueSentence(sentence, truth, owners ?? null));
  }

  /** A client that has given up, or has waited in vain for a few seconds, has a reason on its card. */
  checkReasons() {
    const { view, truth } = this;
    const { lab, etcd, at } = view;
    if (lab === null) return;
    const faces = cardFaces(view, lab, stackModel(view, languageOf("en"))!.cards, "en");
    for (const { id, liveness, believes, state } of lab.clients) {
      const who = clientName(id);
      const { stamp, fault } = faces.find((face) => face.id === id)!;
      const request = [...etcd!.requests.values()].findLast(({ client }) => client === id);
      const watch = [...etcd!.watches.values()].findLast((one) => one.client === id && one.state !== "cancelled");
      const { leader } = truth;
      const isUnanswered = request?.outcome === "pending" && !request.isCancelled && !isBlockingCall(request);
      const isDeaf =
        state === "waiting" && watch !== undefined && leader !== undefined && !truth.isLinked(watch.member, leader.id);
      const isWaitingInVain = liveness === "running" && (isUnanswered || isDeaf);
      const since = this.stalledSince.get(id);
      const what = isUnanswered ? request.id : `${watch?.id} ${leader?.id}`;
      if (!isWaitingInVain) this.stalledSince.delete(id);
      else if (since?.what !== what) this.stalledSince.set(id, { what, at });
      const isStalled = isWaitingInVain && since?.what === what && at - since.at > 3 * SECOND;
      const hasGivenUp =
        !isDown(liveness) &&
        !believes &&
        state !== "not-started" &&
        at - (truth.gaveUpAt.get(who) ?? -Infinity) < 400 * MS;
      if (isStalled) this.claim(`${who} has a reason for its wait`, (stamp ?? fault) !== null);
      if (hasGivenUp) this.claim(`${who} has a reason for giving up`, stamp !== null);
    }
  }

  checkCells() {
    const { view, truth } = this;
    const naming = namingOf(view, "en");
    for (const entry of truth.members.flatMap(({ log }) => log.slice(-4))) {
      if (entry.data.length === 0) continue;
      const text = entryText(view.etcd!.entries.get(entryId(entry))!, naming)?.join(" ") ?? "";
      this.claim(text, isTrueCell(text, entry, truth, view.lab?.lock));
    }
  }

  checkKeys() {
    const { view, truth } = this;
    if (view.lab === null) return;
    for (const member of truth.members) {
      const cards = keyCardsOn(view, storeOn(view, view.etcd!, member.id).etcd, "en");
      const expected = member.keys.filter(({ key }) => !hasLock(view.lab!) || this.isLocks(key));
      this.claim(
        `${member.id} has ${cards.length} keys`,
        cards.map(({ id }) => id).join() === expected.map(({ key }) => key).join(),
      );
      for (const [i, { id, name, value, revision, entry, holds, lease }] of cards.entries()) {
        const kv = expected[i];
        const made = [...truth.applied.values()].find(({ changes }) => changes[0]?.main === revision);
        const written = made?.changes.find((change) => change.kv.key === id)?.kv;
        const isItsValue = value === null || (value === kv?.value && revision === kv.modRevision);
        this.claim(`card ${name}`, namesKeys(name, [id], truth, view.lab.lock));
        this.claim(
          `${name} ${value} revision ${revision} from entry ${entry}`,
          written !== undefined && made?.index === entry && isItsValue,
        );
        if (holds && this.queue) this.claim(`${name} holds`, this.queue[0]?.createRevision === kv?.createRevision);
        if (member === truth.leader && lease?.id)
          this.claim(
            `${name} is ${lease.status}`,
            lease.countdown !== null || (member.expiries.get(kv?.lease ?? "") ?? 0) <= truth.at,
          );
        if (lease?.id && lease.countdown)
          this.claim(
            `${name} expires at ${lease.countdown.expiresAt}, ${member.id} says ${member.expiries.get(kv?.lease ?? "")}`,
            lease.countdown.expiresAt === member.expiries.get(kv?.lease ?? ""),
          );
      }
    }
  }

  checkTally() {
    const { view, truth } = this;
    for (const candidacy of latestElection(view.candidacies)) {
      const { candidate, term, pre, halves } = candidacy;
      const member = truth.member(candidate);
      const result = resultText(candidacy, 0, "en", view.members.get(candidate));
      const leads = member?.role === "leader" && member.term === term;
      if (!pre) this.claim(`${candidate} ${result}`, leads === (result === "elected"));
      if (result.endsWith("to win")) this.claim(`${candidate} ${result}`, member?.role.endsWith("candidate") === true);
      for (const { id, state } of pre ? [] : slotsOf(candidacy, halves[0]!, view)) {
        const voter = truth.member(id);
        if (state === "granted" && voter?.term === term)
          this.claim(`${id} votes ${candidate}`, voter.vote === candidate);
      }
    }
  }

  injectFault(rng: Rng) {
    const { memberIds, status, lab } = this.view;
    const clients = lab?.clients.map(({ id }) => id) ?? [];
    const member = pick(rng, [...memberIds, status.leader ?? memberIds[0]!]);
    const anyone = pick(rng, [member, member, ...clients]);
    const side = [member, ...clients.filter(() => rng.between(0, 2) === 0)];
    const rest = [...memberIds, ...pick(rng, [clients, []])].filter((id) => !side.includes(id));
    this.run.command(
      pick<Command>(rng, [
        { type: "crash", process: anyone },
        { type: "pause", process: anyone },
        { type: "partition", groups: [side, rest] },
        {
          type: "cut",
          links: linksOf(member, [
            pick(
              rng,
              memberIds.filter((id) => id !== member),
            ),
          ]),
        },
        slowDiskCommand(3 * SECOND, member, this.run.spec.config.disk),
      ]),
    );
  }

  heal() {
    const { members, lab, slow } = this.view;
    this.run.command({ type: "heal" });
    for (const { id } of slow.disks) this.run.command(slowDiskCommand(null, id, this.run.spec.config.disk));
    for (const { id, liveness } of [...members.values(), ...(lab?.clients ?? [])])
      if (liveness !== "running") this.run.command({ type: isDown(liveness) ? "restart" : "resume", process: id });
  }

  async suffer(rng: Rng, pass: (span: number) => Promise<void>) {
    for (let round = 0; round < 8; round++) {
      if (round % 3 === 2) this.heal();
      else this.injectFault(rng);
      await pass(pick(rng, [20 * MS, SECOND, 3 * SECOND, 10 * SECOND]));
    }
    this.heal();
  }
}

it.each(CHECKED.flatMap((program) => SEEDS.map((seed) => ({ ...program, seed }))))(
  "$id, seed $seed",
  async (program) => {
    const lab = withProgram(QUEUE.config.lab!, program);
    const watched = new Watched({ seed: program.seed, config: labRunConfig(lab) });
    await watched.skip(lab.warmUp);
    await watched.watch(SECOND);
    await watched.suffer(rngFor(program.seed, program.id), (span) => watched.watch(span));
    await watched.watch(5 * SECOND);
    expect([...watched.lies]).toEqual([]);
    expect(watched.said.size).toBeGreaterThan(8);
  },
);

it.each<[string, Command[], number]>([
  ["A’s key stays until the leader hears that a majority has it", [{ type: "pause", process: A }], 9],
  ["The leader, n1, is paused", [{ type: "pause", process: "n1" as ProcessId }], 1],
  ["B’s watch is on n2, which reaches no leader", [{ type: "cut", links: linksOf(N1, ["n2" as ProcessId]) }], 5],
  ["B’s lease has expired, so it is no longer queued", [{ type: "cut", links: linksOf(N1, ["n2" as ProcessId]) }], 16],
  ["B has crashed, but its key is still queued", [{ type: "crash", process: "c2" as ProcessId }], 1],
  ["n1 no longer leads", [{ type: "crash", process: "n1" as ProcessId }], 1],
  [
    "A’s unlock went to n1, which has no quorum",
    [{ type: "partition", groups: [["n1"], ["n2", "n3"]] as ProcessId[][] }],
    9,
  ],
  ["n2 and n3 are paused", ["n2", "n3"].map((id) => ({ type: "pause", process: id as ProcessId })), 4],
  [
    "An fsync takes up to 15 s on n1 and n2",
    ["n1", "n2"].map((id) => slowDiskCommand(15 * SECOND, id as ProcessId, QUEUE.config.disk)),
    9,
  ],
])("the queue says: %s", async (sentence, commands, seconds) => {
  const watched = new Watched(QUEUE);
  // After a partition at this time, the old leader still answers a renewal when the new one has been elected.
  await watched.skip(7_500 * MS);
  for (const command of commands) watched.run.command(command);
  await watched.watch(seconds * SECOND);
  expect([...watched.lies]).toEqual([]);
  expect([...watched.said]).toContain(sentence);
});

it.each(["etcd-fair", "etcd-txn", "optimistic", "kube-lease"])(
  "a story of %s shows what the live run did",
  async (id) => {
    const lab = withClients(withProgram(QUEUE.config.lab!, usualProgramOf(id)), id === "etcd-fair" ? 5 : 3);
    const spec = { seed: 2, config: labRunConfig(lab) };
    const watched = new Watched(spec);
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

it.each(SEEDS)("random transactions, seed %d", async (seed) => {
  const rng = rngFor(seed, "transactions");
  const watched = new Watched({ ...SUBJECT_SPECS.etcd, seed });
  const type = async (span: number) => {
    const lines = [...randomTransaction(rng), pick(rng, ["put a 1", "del b", "del x/ --prefix", "put x/d 1"])];
    for (const text of lines) watched.run.command({ type: "console", client: A, input: { do: "line", text } });
    await watched.watch(span);
  };
  await watched.watch(5 * SECOND);
  for (let i = 0; i < 25; i++) await type(200 * MS);
  await watched.suffer(rng, type);
  expect([...watched.lies]).toEqual([]);
  expect([...watched.said]).toContainEqual(expect.stringMatching(/^txn: put .*, delete /));
});

it.each(SEEDS.flatMap((seed) => [0, 1, 2, 3, 4, 5].map((i) => 6 * seed + i)))(
  "the healed queue moves again, seed %d",
  async (seed) => {
    const watched = new Watched(QUEUE);
    await watched.skip(6 * SECOND);
    await watched.suffer(rngFor(seed, "queue"), (span) => watched.skip(span));
    const healedAt = watched.view.at;
    await watched.skip(50 * SECOND);
    const writers = watched.view.lab!.resource!.writes.filter(({ at }) => at > healedAt).map(({ client }) => client);
    expect(new Set(writers).size).toBe(3);
  },
);
