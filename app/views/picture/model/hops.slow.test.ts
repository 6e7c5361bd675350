/** Hops and chains under random faults, checked against the trace, which they are never shown. */
import { expect, it } from "vitest";
import {
  byChain,
  type Command,
  entryId,
  isBeat,
  type Leg,
  MS,
  type ProcessId,
  type RunSpec,
  SECOND,
} from "../../../../engine/index.ts";
import type { Message } from "../../../../engine/raft/types.ts";
import { outlookOf } from "../../../../engine/run/outlook.ts";
import { Run } from "../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import type { TraceEvent } from "../../../../engine/bus/events.ts";
import { paceLegs } from "../../../../engine/trace/leg-pace.ts";
import { storyNamed } from "../../../playback/live/stories.ts";
import { SUBJECT_SPECS } from "../../../playback/live/subjects.ts";
import { duringBeat } from "../../../shared/view/beat.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../../shared/view/mirror.ts";
import { type Chain, currentStep, type StepName } from "./chain.ts";
import { chainOf } from "../systems/etcd/chains.ts";
import { hopsOf, indexOfEntry, legsOf } from "./hops.ts";
import { writeChain } from "../systems/etcd/write-chain.ts";

const SEEDS = Number(process.env["HOPS_SEEDS"] ?? 1);
const specOf = (id: string): RunSpec => storyNamed(id)!.spec;
const HOME = specOf("lock-queue");
const ROUGH = { latencyMin: 2 * MS, latencyMax: 20 * MS, lossPerMillion: 50_000, duplicatePerMillion: 20_000 };
const RUNS: Record<string, RunSpec> = {
  home: HOME,
  five: { ...HOME, config: { ...HOME.config, members: 5, lab: { ...HOME.config.lab!, servers: 5 } } },
  rough: HOME,
  transaction: specOf("transaction-lock"),
  mutex: specOf("mutex-queue"),
  service: specOf("service-queue"),
  terminals: SUBJECT_SPECS.etcd,
};

function randomFrom(seed: number) {
  let state = seed * 2_654_435_761;
  const below = (count: number): number =>
    (((state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0) / 2 ** 32) * count) | 0;
  return { below, pick: <T>(items: readonly T[]): T => items[below(items.length)]! };
}

/** Repairs the last fault, or makes one. Faults come while something travels, where they can do most harm. */
function faultsFor(view: Mirror, { pick, below }: ReturnType<typeof randomFrom>): [Command[], Command[]] {
  const leader = view.status.leader ?? view.memberIds[0]!;
  const others = view.memberIds.filter((id) => id !== leader);
  const process = pick(view.lab?.clients.map(({ id }) => id) ?? others);
  const message = pick([...view.flights.keys()]) ?? 0;
  const alone = [leader, ...others.slice(0, below(others.length / 2))];
  const links = alone.flatMap((a) =>
    others.flatMap((b) =>
      alone.includes(b)
        ? []
        : [
            { from: a, to: b },
            { from: b, to: a },
          ],
    ),
  );
  const crash: Command = { type: "crash", process: leader };
  const restart: Command = { type: "restart", process: leader };
  return pick<[Command[], Command[]]>([
    [[crash], [restart]],
    [[{ type: "cut", links }], [{ type: "heal" }]],
    [[{ type: "pause", process }], [{ type: "resume", process }]],
    [[{ type: "pause", process }], [{ type: "resume", process }]],
    [[crash, ...others.map((id): Command => ({ type: "time-out", process: id }))], [restart]],
    [[{ type: "hold", message }], [{ type: "release", message }]],
    [[{ type: "drop", message }], []],
  ]);
}

function isSupported(
  leg: Leg,
  { cause }: Leg,
  trace: readonly TraceEvent[],
  entries: Map<string, string | null>,
): boolean {
  const request = entries.get(leg.entry ?? "");
  const released = new Set(
    trace.flatMap(({ event }) => (event.type === "released" && event.arrivesAt === leg.end ? event.message : [])),
  );
  return trace.some(({ at, process, event }) => {
    if (leg.kind === "discard")
      return !trace.some((one) => one.event.type === "etcd-applied" && one.event.key === request);
    if (process !== leg.from) return false;
    if (isBeat(leg) && at !== leg.start) return false;
    const isAboutLease =
      cause?.is === "expiry" || (cause?.is === "write" && ["grant", "revoke"].includes(cause.action));
    const isTypedLease = isAboutLease && ("input" in cause || "isTyped" in cause);
    if (leg.kind === "apply")
      return event.type === "etcd-applied" && event.key === request && (event.changes.length > 0 || isTypedLease);
    if (leg.kind === "propose")
      return event.type === "entries-shown" && event.entries.some((one) => entryId(one) === leg.entry);
    if (event.type !== "sent" || event.to !== leg.to) return false;
    if (!released.has(event.message) && (at !== leg.start || event.arrivesAt !== leg.end)) return false;
    const message = event.body as Message | null;
    const frame = event.segment?.part === "data" ? (event.segment.data as { type: string; body?: object }) : null;
    switch (leg.kind) {
      case "ask":
      case "read":
        return frame?.type === "call";
      case "answer":
      case "unblock":
        return frame?.type === "answer";
      case "notify": {
        const applied = trace.find((one) => one.event.type === "etcd-applied" && one.event.key === request)?.event;
        const { events = [] } = (frame?.body ?? {}) as { events?: { kv: { modRevision: number } }[] };
        return applied?.type === "etcd-applied" && events.some(({ kv }) => kv.modRevision === applied.revision);
      }
      case "update":
        return frame?.type === "resource-write" && Object(frame).value === Object(cause).value;
      case "forward":
        return message?.type === "ForwardProposal";
      case "index-request":
      case "index":
        return message?.type === (leg.kind === "index" ? "ReadIndexReply" : "ReadIndex");
      case "check":
      case "confirmation":
        return message?.type === (leg.kind === "check" ? "Heartbeat" : "HeartbeatReply") && message.context !== null;
      case "copy":
        if (message?.type === "InstallSnapshot") return entryId(message.snapshot.last) === leg.entry;
        return message?.type === "AppendEntries" && message.entries.some((one) => entryId(one) === leg.entry);
      case "ack":
        return message?.type === "AppendEntriesReply" && !message.rejected && message.index >= indexOfEntry(leg.entry!);
      case "pre-vote-request":
      case "vote-request":
        return message?.type === "RequestVote" && message.pre === (leg.kind !== "vote-request");
      default:
        return message?.type === "RequestVoteReply" && message.granted === (leg.kind !== "refusal");
    }
  });
}

/** Whether the trace so far has the event that finishes a step. It does not rely on the legs' own times. */
function hasHappened(step: StepName, { legs, entry }: Chain, trace: TraceEvent[], entries: Map<string, string | null>) {
  const subject = step === "resends" || step === "catches-up" ? legs[0]!.to : legs[0]?.from;
  const recent = trace.filter(({ at }) => at >= (legs[0]?.start ?? 0));
  const delivered = new Set(recent.flatMap(({ event }) => (event.type === "delivered" ? event.message : [])));
  const sent = recent.flatMap(({ process, event }) => (event.type === "sent" ? { ...event, from: process } : []));
  const has = (type: Message["type"], fields: object, mustArrive: boolean): boolean =>
    sent.some(({ body, message }) => {
      const given = Object(body);
      const isSame = given.type === type && Object.entries(fields).every(([name, value]) => given[name] === value);
      return isSame && (!mustArrive || delivered.has(message));
    });
  const holders = recent.flatMap(({ process, event }) =>
    event.type === "entries-shown" && event.entries.some((one) => entryId(one) === entry?.id) ? process : [],
  );
  const isCommitted = recent.some(
    ({ process, event }) => event.type === "commit-advanced" && holders.includes(process) && event.to >= entry!.index,
  );
  switch (step) {
    case "asks":
      return holders.length > 0;
    case "copies":
      return sent.some(
        ({ body, message }) =>
          delivered.has(message) &&
          (body as Message | null)?.type === "AppendEntries" &&
          (body as { entries: Parameters<typeof entryId>[0][] }).entries.some((one) => entryId(one) === entry!.id),
      );
    case "commits":
    case "leads":
      return isCommitted;
    case "changes":
      return recent.some(({ event }) => event.type === "etcd-applied" && event.key === entries.get(entry!.id));
    case "wakes":
      return legs.some(({ kind, to }) => {
        const isWaking = kind === "notify" || kind === "unblock";
        return isWaking && sent.some((one) => one.to === to && one.segment !== null && delivered.has(one.message));
      });
    case "reads":
    case "answers": {
      const [from, to] = step === "reads" ? [subject, legs[0]!.to] : [legs[0]!.to, subject];
      return sent.some((one) => one.from === from && one.to === to && delivered.has(one.message));
    }
    case "consults":
      return has("ReadIndex", { from: legs[0]!.to }, true);
    case "confirms":
      return sent.some(
        ({ body, message }) => Object(body).type === "HeartbeatReply" && Object(body).context && delivered.has(message),
      );
    case "silence":
      return has("RequestVote", { from: subject }, false);
    case "timer":
      return has("RequestVote", { from: subject, pre: false }, false);
    case "campaigns":
      return has("RequestVote", { from: subject, pre: false }, true);
    case "votes":
      return has("RequestVoteReply", { to: subject, pre: false, granted: true }, true);
    default:
      return has("AppendEntriesReply", { from: subject, rejected: false }, step === "catches-up");
  }
}

it.each(Object.keys(RUNS))(
  "%s: hops follow the trace, and a seek shows what playing showed",
  async (name) => {
    const counts: Record<string, number> = {};
    const count = (what: string): number => (counts[what] = (counts[what] ?? 0) + 1);
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const random = randomFrom(seed + 100 * name.length);
      const run = new Run({ ...RUNS[name]!, seed }, [], 300, ALL_SYSTEMS);
      const trace: TraceEvent[] = [];
      run.listener = (one) => {
        const isKept = /^(sent|released|entries-shown|etcd-applied|commit-advanced|delivered|buffered)$/.test(
          one.event.type,
        );
        if (isKept && Object(Object(one.event).body).context !== null) trace.push({ ...one });
      };
      await run.advance(5 * SECOND);
      // A lab ignores these in its configuration.
      if (name === "rough") {
        run.command({ type: "network", quality: { ...HOME.config.network, ...ROUGH } });
        run.command({
          type: "settings",
          settings: { preVote: false, checkQuorum: true, readOnly: "safe", broken: [] },
        });
      }
      let view = applyDelta(EMPTY_MIRROR, run.keyframe());
      const seen = new Map<number, Leg>();
      /** Each step that was shown as done, with the first moment at which it was. */
      const claims = new Map<string, [StepName, Chain, number]>();
      const moments: [number, unknown][] = [];
      const shown = (one: Mirror) => [hopsOf(one), chainOf(one), legsOf(one)];
      const type = (client: string, text: string) =>
        run.command({ type: "console", client: client as ProcessId, input: { do: "line", text } });
      if (name === "terminals") type("c2", "etcdctl watch k --prefix");
      let [repairs, nextAt, typesAt]: [Command[], number, number] = [[], 0, 0];
      while (view.at < 45 * SECOND) {
        if (name === "terminals" && view.at >= typesAt) {
          type(
            "c1",
            random.pick([
              "etcdctl put k1 v",
              "etcdctl put k2 v",
              "etcdctl del k1",
              "etcdctl put other v",
              "etcdctl get k1",
            ]),
          );
          typesAt = view.at + SECOND;
        }
        const until = view.at + SECOND / 2;
        const ahead = outlookOf(await run.lookahead(), run.commands, until + SECOND / 2);
        // Stop wherever any leg begins, and where Auto does.
        const stops = [
          ...paceLegs(ahead, view.at, until, { voters: view.memberIds.length }).map(({ to }) => to),
          ...ahead.legs.map(({ start }) => start + MS),
        ];
        for (const to of stops.filter((at) => at > view.at && at <= until).sort((a, b) => a - b)) {
          await run.advance(to);
          const isDue = view.at >= nextAt && (repairs.length > 0 || (hopsOf(view).length > 0 && random.below(4) === 0));
          if (isDue) {
            const [now, later] =
              repairs.length > 0 ? [repairs, []] : faultsFor(applyDelta(view, run.keyframe()), random);
            for (const command of now) if (run.command(command) === null) count(`do ${command.type}`);
            [repairs, nextAt] = [later, to + random.pick([1, 3, 4, 10]) * SECOND * (later.length > 0 ? 1 : 0.2)];
            await run.advance(to);
          }
          view = applyDelta(view, isDue ? run.keyframe() : run.delta());
          for (const leg of legsOf(view)) seen.set(leg.id, leg);
          if (random.below(10) === 0 && moments.at(-1)?.[0] !== to) moments.push([to, shown(view)]);
          if (isDue && moments.at(-1)?.[0] === to) moments.pop();
          for (const legs of byChain(legsOf(view))) {
            if (view.etcd!.entries.get(legs[0]!.entry ?? "")?.stage !== "lost") continue;
            count("moments with a lost entry");
            expect(legs.filter(({ kind }) => kind === "apply" || kind === "notify")).toEqual([]);
            const { steps } = writeChain(view, legs);
            expect(steps.findIndex(({ state }) => state === "failed")).toBeOneOf([1, 2]);
          }
          const chain = chainOf(view);
          for (const { name: step, state } of chain?.steps ?? []) {
            if (state === "failed" || state === "stuck") count(`${step} ${state}`);
            if (state === "done")
              claims.set(`${chain!.id} ${step}`, claims.get(`${chain!.id} ${step}`) ?? [step, chain!, view.at]);
          }
          if (isDue) break;
        }
      }
      const entries = new Map(
        trace.flatMap(({ event }) =>
          event.type === "entries-shown" ? event.entries.map((one) => [entryId(one), one.request] as const) : [],
        ),
      );
      for (const leg of seen.values()) {
        count("legs");
        if (leg.kind === "discard") count("discards");
        if (leg.stop !== undefined || leg.takenAt !== undefined) count(`legs ${leg.stop?.why ?? "taken late"}`);
        expect(isSupported(leg, seen.get(leg.chain)!, trace, entries), JSON.stringify({ seed, leg })).toBe(true);
      }
      for (const [step, chain, at] of claims.values()) {
        count("steps");
        const before = trace.filter((one) => one.at <= at);
        expect(hasHappened(step, chain, before, entries), JSON.stringify({ seed, step, at, chain })).toBe(true);
      }
      const applied = new Set(
        [...seen.values()].flatMap(({ kind, entry }) => (kind === "apply" ? entries.get(entry ?? "") : [])),
      );
      const changes = new Set(
        trace.flatMap(({ at, event }) =>
          event.type === "etcd-applied" && event.changes.length > 0 && at > 5 * SECOND ? event.key : [],
        ),
      );
      for (const key of changes) count(applied.has(key) ? "changes with a chain" : "changes without a chain");
      for (const [at, played] of moments.filter(([at]) => !run.commands.some((one) => one.at === at))) {
        run.seek(at);
        count("seeks");
        expect(shown(applyDelta(EMPTY_MIRROR, run.keyframe()))).toEqual(played);
      }
    }
    if (process.env["HOPS_SEEDS"]) console.log(name, JSON.stringify(counts));
    expect(counts["changes without a chain"]).toBeUndefined();
    expect(Math.min(counts["legs"]!, counts["steps"]!, counts["seeks"]!)).toBeGreaterThan(10);
  },
  600_000,
);

/** The home page's run at Auto, as a list of steps. A fault comes once the first handover's entry is being copied. */
async function stepsAfter(faults: Command[], seconds: number, repairs: Command[] = [], spec = HOME) {
  const run = new Run(spec, [], undefined, ALL_SYSTEMS);
  await run.advance(11 * SECOND);
  let view = applyDelta(EMPTY_MIRROR, run.keyframe());
  while (!hopsOf(view).some(({ kind }) => kind === "copy")) {
    await run.advance(view.at + MS);
    view = applyDelta(view, run.delta());
  }
  const steps: string[] = [];
  let before = view;
  for (const commands of [faults, ...(repairs.length > 0 ? [repairs] : [])]) {
    for (const command of commands) expect(run.command(command)).toBeNull();
    view = applyDelta(view, run.delta());
    const until = view.at + seconds * SECOND;
    const outlook = outlookOf(await run.lookahead(), run.commands, until + SECOND);
    for (const { to, isBeat: holds } of paceLegs(outlook, view.at, until, { voters: view.memberIds.length }))
      while (view.at < to) {
        const chain = chainOf(holds ? duringBeat(before, view) : view);
        const step = chain && currentStep(chain);
        const words = step ? step.name + (step.state === "now" ? "" : ` ${step.state}`) : chain ? "done" : "-";
        if (steps.at(-1) !== words) steps.push(words);
        await run.advance(Math.min(to, view.at + 10 * MS));
        [before, view] = [view, applyDelta(view, run.delta())];
      }
  }
  return steps.join(", ");
}

const on = (type: "crash" | "pause" | "resume" | "time-out", id: string): Command => ({
  type,
  process: id as ProcessId,
});
const cutOff = (id: string, others: string[]): Command => ({
  type: "cut",
  links: others.flatMap((to) => [
    { from: id, to },
    { from: to, to: id },
  ]) as { from: ProcessId; to: ProcessId }[],
});

it("the next leader commits a copy that was under way when the leader crashed", async () => {
  expect(await stepsAfter([on("crash", "n1")], 2)).toMatchInlineSnapshot(
    `"silence, timer, campaigns, votes, leads, changes, wakes, done, -"`,
  );
});

it("a leader that is cut off while it copies never commits the entry", async () => {
  expect(await stepsAfter([cutOff("n1", ["n2", "n3"])], 4)).toMatchInlineSnapshot(
    `"copies stuck, silence, timer, campaigns, votes, leads, copies failed"`,
  );
});

it("a paused waiter wakes when it is resumed", async () => {
  expect(await stepsAfter([on("pause", "c2")], 0.4, [on("resume", "c2")])).toMatchInlineSnapshot(
    `"copies, commits, changes, wakes, wakes stuck, -, done, -"`,
  );
});

it("a split vote fails, and another election follows", async () => {
  const settings: Command = {
    type: "settings",
    settings: { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] },
  };
  const faults = [settings, on("crash", "n1"), on("time-out", "n2"), on("time-out", "n3")];
  expect(await stepsAfter(faults, 3)).toMatchInlineSnapshot(
    `"silence, campaigns, votes failed, campaigns, votes, leads, commits failed, copies, commits, changes, wakes, done, -"`,
  );
});
