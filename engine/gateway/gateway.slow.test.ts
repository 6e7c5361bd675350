import { describe, expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { type Rng, rngFor } from "../base/rng.ts";
import { SECOND } from "../base/units.ts";
import { headless, replayed, SPEC, TestSession } from "../../e2e/fixtures/gateway/test-session.ts";
import type { RunToShare } from "../run/run-file.ts";
import { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { ProcessId } from "../bus/command.ts";
import { fromArray, toArray } from "../systems/etcd/core/api/bytes.ts";
import * as m from "../systems/etcd/core/api/messages.ts";
import { type AnyMethod, METHODS } from "../systems/etcd/core/api/methods.ts";
import { create, decode, type Descriptor, encode, type ProtoField } from "../systems/etcd/core/api/proto.ts";
import type { EtcdView } from "../systems/etcd/view.ts";
import { applyPart } from "../trace/part.ts";
import { prepareRun } from "../mask/prepare.ts";
import { maskedRun } from "../node/report.ts";

/** A gateway session on an interactive `Run`, as the page uses it. */
class Bench extends TestSession<Run> {
  static async start(): Promise<Bench> {
    const bench = new Bench(new Run(SPEC, [], 200, ALL_SYSTEMS));
    await bench.pass(3_000);
    for (const n of [1, 2]) await bench.open(n);
    return bench;
  }

  get recording(): RunToShare {
    const { spec, commands, position, hash } = this.run;
    return { spec, commands, n: position.n, at: position.at, hash };
  }
}

describe("time", () => {
  it("follows the clock, pauses at speed 0, and catches up at most a second after a sleep", async () => {
    const bench = await Bench.start();
    const before = bench.run.position.at;
    await bench.pass(2_000);
    expect(bench.run.position.at - before).toBe(2 * SECOND);
    bench.session.speed = 0;
    expect(await bench.ask(1, "KV/Put", { key: "k" })).toBe("");
    bench.session.speed = 1;
    bench.ms += 3_600_000;
    await bench.pass(1);
    expect(bench.run.position.at - before).toBe(3 * SECOND);
    expect(bench.session.skipped).toBe(3_599 * SECOND);
    expect(bench.received.at(-1)).toMatchObject({ is: "end", error: null });
  });

  it("is busy only while clients send many requests a second", async () => {
    const bench = await Bench.start();
    const ping = { type: "outside", client: "p1" as ProcessId, input: { do: "ping", connection: 1 } } as const;
    const isBusyAt = async (perSecond: number): Promise<boolean> => {
      for (let turn = 0; turn < 60; turn += 1) {
        bench.session.receive(Array.from({ length: perSecond / 50 }, () => ping));
        await bench.pass(20);
      }
      return bench.session.status.isBusy;
    };
    expect([await isBusyAt(50), await isBusyAt(100), await isBusyAt(0)]).toEqual([false, true, false]);
  });

  it("asks for no timer while a request is in flight, and does not poll for heartbeats", async () => {
    const bench = await Bench.start();
    const input = { do: "ping", connection: 1 } as const;
    bench.session.receive([{ type: "outside", client: "p1" as ProcessId, input }]);
    await bench.session.turn();
    expect(bench.session.idleMs).toBe(0);
    await bench.pass(40);
    for (const end = bench.ms + 200; bench.ms < end; bench.ms += 0.25) {
      await bench.session.turn();
      expect(bench.session.idleMs).toBeGreaterThanOrEqual(1);
    }
  });

  it("seeking back disconnects and refuses clients; resuming accepts them on a new branch", async () => {
    const bench = await Bench.start();
    await bench.ask(1, "KV/Put", { key: "k", value: "early" });
    const { at } = bench.run.position;
    await bench.ask(1, "KV/Put", { key: "k", value: "late" });
    await bench.pass(1_000);
    bench.session.speed = 0;
    bench.run.seek(at);
    await bench.open(3);
    expect(bench.received.filter(({ is }) => is === "closed")).toHaveLength(3);
    expect([bench.session.status.state, bench.run.branches.length]).toEqual(["past", 0]);
    bench.session.speed = 1;
    await bench.open(3);
    expect(await bench.ask(3, "KV/Range", { key: "k" })).toContain("early");
    const programs = applyPart<EtcdView>(null, present(bench.run.keyframe().parts?.etcd, "etcd's part"), true).programs;
    expect([...(programs?.values() ?? [])].map(({ connections }) => connections)).toEqual([0, 0, 1]);
    expect([bench.run.branches.length, replayed(bench.recording).hash]).toEqual([1, bench.run.hash]);
  });

  it("a paused member answers no ping until it wakes", async () => {
    const bench = await headless("at 100ms, pause n1 for 1s");
    const pongs = () => bench.received.filter(({ is }) => is === "pong");
    await bench.pass(200);
    await bench.sendInput({ do: "ping", connection: 1 });
    expect(pongs()).toHaveLength(2);
    await bench.pass(1_000);
    expect(pongs()).toHaveLength(3);
  });
});

it("masks preserve length and equality: comparisons and logins are unchanged, but the hash differs", async () => {
  const bench = await Bench.start();
  await bench.ask(1, "KV/Put", { key: "k", value: "secret-1" }, "Basic secret");
  for (const value of ["secret-2", "secret-1"])
    await bench.putIf(1, { key: "k", target: "VALUE", value }, { key: `if ${value.at(-1)}`, value });
  await bench.send(1, "KV/Put", "\xffsecret");
  await bench.ask(1, "Auth/UserAdd", { name: "root", password: "secret-密" });
  await bench.ask(1, "Auth/UserGrantRole", { user: "root", role: "root" });
  await bench.ask(1, "Auth/AuthEnable", {});
  const login = await bench.ask(1, "Auth/Authenticate", { name: "root", password: "secret-密" });
  await bench.ask(1, "KV/Put", { key: "as root" }, decode(m.AuthenticateResponse, toArray(login)).token);
  const masked = maskedRun(bench.recording);
  const run = replayed(masked);
  expect(JSON.stringify(masked)).not.toContain("secret");
  expect([run.hash, masked.n]).toEqual([masked.hash, bench.recording.n]);
  expect(masked.hash).not.toBe(bench.run.hash);
  const keys = run.keyframe().parts?.etcd?.tables?.keys?.changed.map(({ id, changes }) => `${id}=${changes[0]?.value}`);
  expect(keys).toEqual(["k=*******0", "if 1=*******0", "as root="]);
});

describe("arbitrary request bytes", () => {
  it("are decoded by protobuf's rules: unknown fields are skipped, lists unpacked, and the last oneof member wins", () => {
    const unknown = "\x79........\x7d....\x7b\x08\x01\x7c\x08\x05";
    expect(decode(m.WatchCreateRequest, toArray(`\n\x01k${unknown}\x28\x01\x28\x00`))).toMatchObject({
      key: "k",
      filters: ["NODELETE", "NOPUT"],
    });
    expect(decode(m.RequestOp, toArray("\n\0\x12\0"))).toMatchObject({ requestRange: null, requestPut: {} });
  });

  it.each(Array.from({ length: Number(process.env["GATEWAY_SEEDS"] ?? 3) }, (_, i) => i))(
    "crash no process and violate no invariant: seed %i",
    async (seed) => {
      const rng = rngFor(seed, "requests");
      const bench = await Bench.start();
      for (let i = 0; i < 400; i += 1) {
        const method = pick(rng, Object.keys(METHODS) as AnyMethod[]);
        const bytes = encode(METHODS[method].request, oddMessage(METHODS[method].request, rng, 0));
        if (rng.below(6) === 0) bytes[rng.below(bytes.length + 1)] = rng.below(256);
        await bench.send(1, method, fromArray(bytes));
      }
      expect(bench.run.keyframe().violation).toBeNull();
      expect(bench.session.status.connections).toBe(2);
    },
  );
});

function pick<T>(rng: Rng, items: readonly T[]): T {
  return items[rng.below(items.length)] as T;
}

function oddMessage(of: Descriptor, rng: Rng, depth: number): unknown {
  const one = ({ kind, names, message }: ProtoField): unknown => {
    if (message !== null) return oddMessage(message(), rng, depth + 1);
    if (kind === "bytes" || kind === "string")
      return pick(rng, ["a", "a", "a/1", "b", "\0", "\xff", "__proto__", "http://n4:2380", "3.6"]);
    if (kind === "int") return pick(rng, [1, 2, 9, -1, 9e9, 2 ** 53 - 1, -(2 ** 53)]);
    return kind === "bool" ? rng.below(2) === 0 : pick(rng, names ?? ["1", "2", "-1", "9223372036854775807"]);
  };
  const given = Object.entries(of.fields).filter(() => depth < 6 && rng.below(3) > 0);
  return create(
    of,
    Object.fromEntries(
      given.map(([key, field]) => [
        key,
        field.repeated ? Array.from({ length: 1 + rng.below(2) }, () => one(field)) : one(field),
      ]),
    ),
  );
}

it.each([
  // The masks are "0" and "*0", so the stored value is the greater after masking.
  ["a", false],
  ["b", true],
])("a run that compares %j with a longer value by > can be masked: %s", async (value, isAlike) => {
  const bench = await Bench.start();
  await bench.ask(1, "KV/Put", { key: "k", value });
  await bench.ask(1, "KV/Txn", {
    compare: [create(m.Compare, { key: "k", target: "VALUE", result: "GREATER", value: "aa" })],
  });
  const prepared = prepareRun(ALL_SYSTEMS, bench.recording);
  expect(prepared).toMatchObject(isAlike ? { ok: true } : { ok: false, problem: { why: "differs" } });
});
