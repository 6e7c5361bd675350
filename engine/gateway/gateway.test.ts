import { readFileSync } from "node:fs";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { type Rng, rngFor } from "../base/rng.ts";
import { SECOND } from "../base/units.ts";
import { bytesOf } from "../cli/gateway/client.ts";
import { fromArray, toArray } from "../etcd/api/bytes.ts";
import type { LeaseId } from "../etcd/api/ids.ts";
import * as m from "../etcd/api/messages.ts";
import { type AnyMethod, isStream, METHODS, type RequestOf } from "../etcd/api/methods.ts";
import { create, decode, type Descriptor, encode, type Field } from "../etcd/api/proto.ts";
import { Run } from "../scenario/run.ts";
import { SYSTEMS_KIT } from "../scenario/systems.ts";
import type { ProcessId } from "../sim/command.ts";
import type { OutsideInput } from "../sim/commands/outside.ts";
import { CommandSchema } from "../sim/commands/schema.ts";
import { readFaults } from "./faults/file.ts";
import { Scene } from "./faults/scene.ts";
import { Striker } from "./faults/striker.ts";
import { vocabulary } from "./faults/vocabulary.ts";
import { maskedRun } from "./masked-run.ts";
import type { Heard } from "./protocol.ts";
import { Session } from "./session.ts";
import { gatewaySpec } from "./spec.ts";

const SPEC = gatewaySpec(7, [1, 2, 3]);
const lease = (n: number) => String(n) as LeaseId;

/** A session by a clock of the test's. Program `n` has connection `n`, to n1. */
class Bench {
  ms = 0;
  calls = 0;
  readonly heard: Heard[] = [];
  readonly run = new Run(SPEC, [], 200, SYSTEMS_KIT);
  readonly session = new Session(this.run, () => this.ms);
  readonly scene = new Scene();
  readonly striker: Striker;

  constructor(faults: string) {
    this.striker = new Striker(this.run, this.scene, readFaults(faults, SPEC.config));
  }

  static async start(faults = ""): Promise<Bench> {
    const bench = new Bench(faults);
    await bench.pass(3_000);
    for (const n of [1, 2]) await bench.open(n);
    return bench;
  }

  get recording() {
    const {
      spec,
      commands,
      position: { n, at },
      hash,
    } = this.run;
    return { spec, commands, n, at, hash };
  }

  get claims(): string[] {
    return this.scene.claims.map(({ name, state, lock }) => `${name} ${state} ${lock}`);
  }

  async pass(ms: number): Promise<void> {
    for (const end = this.ms + ms; this.ms < end; this.ms += 20) {
      this.heard.push(...(await this.session.turn()));
      this.striker.look();
    }
  }

  async say(input: OutsideInput & { connection: number }): Promise<void> {
    this.session.say([{ type: "outside", client: `p${input.connection}` as ProcessId, input }]);
    await this.pass(40);
  }

  open(connection: number): Promise<void> {
    return this.say({ do: "open", connection, to: "n1" as ProcessId, name: " ABC".charAt(connection) });
  }

  /** @returns the bytes of the answer, if it has come */
  async send(connection: number, method: AnyMethod, bytes: string, token: string | null = null): Promise<string> {
    const call = (this.calls += 1);
    await this.say({
      bytes: isStream(method) ? null : bytes,
      do: "call",
      connection,
      call,
      method,
      token,
      hasLeader: false,
    });
    if (isStream(method)) await this.say({ do: "send", connection, call, bytes });
    return this.heard.flatMap((one) => (one.is === "message" && one.call === call ? [one.bytes] : [])).join("");
  }

  ask<Method extends AnyMethod>(n: number, method: Method, fields: Partial<RequestOf<Method>>, token?: string) {
    return this.send(n, method, bytesOf(method, fields), token);
  }

  putIf(n: number, compare: Partial<m.Compare>, put: Partial<m.PutRequest>) {
    const success = [create(m.RequestOp, { requestPut: create(m.PutRequest, put) })];
    return this.ask(n, "KV/Txn", { compare: [create(m.Compare, compare)], success });
  }

  async lock(n: number, ttl: number): Promise<void> {
    await this.ask(n, "Lease/LeaseGrant", { id: lease(n), ttl });
    await this.ask(n, "Lock/Lock", { name: "job", lease: lease(n) });
  }
}

/** As a link would bring it. */
function replayed({ spec, commands, n, at }: Bench["recording"]): Run {
  const read = commands.map((one) => ({ ...one, command: v.parse(CommandSchema, one.command) }));
  const run = new Run(spec, read, undefined, SYSTEMS_KIT);
  run.replay(n, at);
  return run;
}

describe("time", () => {
  it("follows the clock, stands at speed 0, and leaps no more than a second after a sleep", async () => {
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
    expect(bench.heard.at(-1)).toMatchObject({ is: "end", error: null });
  });

  it("going back hangs up and turns programs away; going on takes them into a new future", async () => {
    const bench = await Bench.start();
    await bench.ask(1, "KV/Put", { key: "k", value: "early" });
    const { at } = bench.run.position;
    await bench.ask(1, "KV/Put", { key: "k", value: "late" });
    await bench.pass(1_000);
    bench.session.speed = 0;
    bench.run.seek(at);
    await bench.open(3);
    expect(bench.heard.filter(({ is }) => is === "closed")).toHaveLength(3);
    expect([bench.session.status.door, bench.run.branches.length]).toEqual(["past", 0]);
    bench.session.speed = 1;
    await bench.open(3);
    expect(await bench.ask(3, "KV/Range", { key: "k" })).toContain("early");
    expect(bench.scene.programs.map(({ connections }) => connections)).toEqual([0, 0, 1]);
    expect([bench.run.branches.length, replayed(bench.recording).hash]).toEqual([1, bench.run.hash]);
  });

  it("a paused member answers no ping until it wakes", async () => {
    const bench = await Bench.start("at 100ms, pause n1 for 1s");
    const pongs = () => bench.heard.filter(({ is }) => is === "pong");
    await bench.pass(200);
    await bench.say({ do: "ping", connection: 1 });
    expect(pongs()).toHaveLength(2);
    await bench.pass(1_000);
    expect(pongs()).toHaveLength(3);
  });
});

describe("a lock", () => {
  it("is lost until its program lets go, and the same is seen from a checkpoint", async () => {
    const bench = await Bench.start();
    await bench.lock(1, 3);
    await bench.lock(2, 60);
    expect(bench.claims).toEqual(["A holds job", "B waits job"]);
    await bench.pass(4_000);
    expect(bench.claims).toEqual(["A lost job", "B holds job"]);
    await bench.ask(1, "Lease/LeaseRevoke", { id: lease(1) });
    await bench.ask(2, "Lock/Unlock", { key: "job/2" });
    expect([bench.claims, bench.scene.losses.length]).toEqual([[], 1]);
    const seen = [bench.run.hash, bench.run.keyframe().parts];
    bench.run.seek(bench.run.position.at);
    expect([bench.run.hash, bench.run.keyframe().parts]).toEqual(seen);
  });

  it("is a leased key only when it is put if absent, or read in a line", async () => {
    const bench = await Bench.start();
    await bench.ask(1, "Lease/LeaseGrant", { id: lease(1), ttl: 60 });
    for (const key of ["/services/a", "/line/a", "/line/b"]) await bench.ask(1, "KV/Put", { key, lease: lease(1) });
    expect(bench.claims).toEqual([]);
    await bench.putIf(1, { key: "one", target: "CREATE", createRevision: 0 }, { key: "one", lease: lease(1) });
    await bench.ask(1, "KV/Range", { key: "/line", rangeEnd: "/linf", sortTarget: "MOD" });
    expect(bench.claims).toEqual(["A holds one", "A holds /line", "A waits /line"]);
  });
});

describe("faults", () => {
  it("strike when their facts hold, once or anew, and are taken back", async () => {
    const bench = await Bench.start(`
      while a client holds the lock, crash the leader for 6s  # once
      1s later, slow the disk of n1 to 2ms
      whenever there is a leader and key "a, #b" is 1 for 300ms, cut off client B for 1s
      when a client holds other, heal`);
    const struck = () => bench.striker.strikes.map(({ fault }) => fault.split(" ")[0]);
    const { leader } = bench.scene;
    await bench.ask(1, "KV/Put", { key: "a, #b", value: "1" });
    expect(struck()).toEqual([]);
    await bench.pass(2_000);
    expect(struck()).toEqual(["cut"]);
    await bench.lock(1, 60);
    expect(bench.striker.strikes.at(-1)?.struck).toEqual([leader]);
    await bench.pass(7_000);
    expect(struck()).toEqual(["cut", "crash", "slow", "cut"]);
    expect(bench.scene.members.map(({ liveness }) => liveness)).toEqual(["running", "running", "running"]);
    expect(bench.striker.unstruck.map(({ line }) => line)).toEqual([5]);
  });

  it("count from the first connection; each kind strikes, and replays", async () => {
    const filled = (form: string) =>
      form
        .replace(/MEMBER|WHO/, "n3")
        .replace("WHO", "every client")
        .replace("TIME", "5ms")
        .replace("N%", "9%");
    const lines = vocabulary()["FAULT"]?.map((form, i) => `at ${i + 1}s, ${filled(form)}`) ?? [];
    const bench = await Bench.start([...lines, "every 5500ms, heal"].join("\n"));
    expect(bench.striker.strikes).toEqual([]);
    await bench.pass(15_000);
    expect(bench.striker.unstruck).toEqual([]);
    expect(replayed(bench.recording).hash).toBe(bench.run.hash);
  });

  it.each([
    ["crash the leader", "line 1: A line says when"],
    ["\nat 3, heal", 'line 2: "at 3" is no moment'],
    ["at 1s, crash n4", "the members are n1 to n3"],
    ["at 1s, crash the holder", "is no member"],
    ["when pigs fly, heal", "is no fact"],
    ["at 1s, heal for 1s", "is not taken back"],
    ["every 0s, heal", "is not between"],
    ["at 1s, lose 101% of messages", "more than all"],
    ["1s later, heal", "No line comes before"],
  ])("refuse %j", (file, words) => expect(() => readFaults(file, SPEC.config)).toThrow(words));

  it("are all in the docs", () => {
    const docs = readFileSync(new URL("../../docs/faults.md", import.meta.url), "utf8");
    expect(
      Object.values(vocabulary())
        .flat()
        .filter((form) => !docs.includes(`\`${form}\``)),
    ).toEqual([]);
  });
});

it("masks keep lengths and equality: comparisons and logins go as they went, with another hash", async () => {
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
  const masked = maskedRun(SYSTEMS_KIT, bench.recording);
  const run = replayed(masked);
  expect(JSON.stringify(masked)).not.toContain("secret");
  expect([run.hash, masked.n]).toEqual([masked.hash, bench.recording.n]);
  expect(masked.hash).not.toBe(bench.run.hash);
  const keys = run.keyframe().parts?.etcd?.tables?.keys?.changed.map(({ id, changes }) => `${id}=${changes[0]?.value}`);
  expect(keys).toEqual(["k=*******0", "if 1=*******0", "as root="]);
});

describe("any bytes", () => {
  it("are read as protobuf reads them: unknown fields skipped, lists unpacked, the last of a oneof", () => {
    const unknown = "\x79........\x7d....\x7b\x08\x01\x7c\x08\x05";
    expect(decode(m.WatchCreateRequest, toArray(`\n\x01k${unknown}\x28\x01\x28\x00`))).toMatchObject({
      key: "k",
      filters: ["NODELETE", "NOPUT"],
    });
    expect(decode(m.RequestOp, toArray("\n\0\x12\0"))).toMatchObject({ requestRange: null, requestPut: {} });
  });

  it.each(Array.from({ length: Number(process.env["GATEWAY_SEEDS"] ?? 3) }, (_, i) => i))(
    "end no process, and break no rule: seed %i",
    async (seed) => {
      const rng = rngFor(seed, "requests");
      const bench = await Bench.start();
      for (let i = 0; i < 400; i += 1) {
        const method = pick(rng, Object.keys(METHODS) as AnyMethod[]);
        const bytes = encode(METHODS[method].request, oddMessage(METHODS[method].request, rng, 0));
        if (rng.below(6) === 0) bytes[rng.below(bytes.length + 1)] = rng.below(256);
        await bench.send(1, method, fromArray(bytes));
      }
      expect(bench.scene.violation).toBeNull();
      expect(bench.session.status.connections).toBe(2);
    },
  );
});

function pick<T>(rng: Rng, items: readonly T[]): T {
  return items[rng.below(items.length)] as T;
}

function oddMessage(of: Descriptor, rng: Rng, depth: number): unknown {
  const one = ({ kind, names, message }: Field): unknown => {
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
