/** Emergencies, played through at the console of a cluster with a busy client. */
import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../base/units.ts";
import { id, N2, N3 } from "../../../e2e/conformance/etcd/probe.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../../run/config.ts";
import { Run } from "../../run/run.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import type { Command, ConsoleInput } from "../../bus/command.ts";
import type { EtcdOptions } from "./about.ts";
import { fillLine, joinLine, restoreLine, saveLine } from "./core/ctl/server/command-lines.ts";
import { NEWEST, RELEASES } from "./core/releases.ts";
import { listed } from "./fold/testing.ts";

const FROM = { file: "n1.db", folder: "new", machine: "n1", bump: false };

class Operator {
  readonly #spec: RunSpec;
  readonly #run: Run;
  #read = -1;

  constructor(members: number, etcd: EtcdOptions = {}) {
    const config = { ...DEFAULT_CONFIG, system: "etcd", members, timing: "etcd", preVote: true } as const;
    this.#spec = { seed: 7, config: { ...config, etcd: { ...etcd, console: true } } };
    this.#run = new Run(this.#spec, [], undefined, ALL_SYSTEMS);
  }

  get view() {
    const keyframe = this.#run.keyframe();
    return { ...keyframe, etcd: listed(keyframe.parts?.etcd) };
  }

  /** Since the last command was entered. */
  get output(): string {
    const lines = this.view.etcd.console?.lines ?? [];
    return lines.flatMap(({ n, stream, text }) => (n > this.#read && stream !== "typed" ? [text] : [])).join("");
  }

  order(...commands: readonly Command[]): void {
    for (const command of commands) expect(this.#run.command(command)).toBeNull();
  }

  enter(input: ConsoleInput): void {
    this.#read = this.view.etcd.console?.lines.at(-1)?.n ?? -1;
    this.order({ type: "console", client: id("c2"), input });
  }

  async until(holds: () => boolean): Promise<void> {
    const end = this.#run.position.at + 60 * SECOND;
    do {
      if (this.#run.position.at > end) throw new Error(`it does not come:\n${this.output}`);
      await this.#run.advance(this.#run.position.at + 200 * MS);
    } while (!holds());
  }

  /** etcd changes its members only when they have been connected for 5 s. */
  settle(): Promise<void> {
    return this.pass(8 * SECOND);
  }

  pass(span: number): Promise<void> {
    return this.#run.advance(this.#run.position.at + Math.round(span));
  }

  async type(text: string): Promise<string> {
    if (this.#run.position.at === 0) await this.settle();
    this.enter({ do: "line", text });
    await this.until(() => this.view.etcd.console?.busy === false);
    return this.output;
  }

  /** No rule is broken, and both a link and a way back and forth on the timeline come to the same run. */
  expectSound(): void {
    const { position, hash, commands } = this.#run;
    expect(this.view.violation).toBeNull();
    expect(
      [...(this.view.members ?? []), ...(this.view.clients ?? [])].filter(({ liveness }) => liveness !== "running"),
    ).toEqual([]);
    const again = new Run(this.#spec, commands, undefined, ALL_SYSTEMS);
    this.#run.seek(position.at - 3 * SECOND);
    for (const run of [again, this.#run]) run.replay(position.n, position.at);
    expect([again.hash, this.#run.hash]).toEqual([hash, hash]);
  }
}

describe.each(RELEASES)("etcd %s", (release) => {
  it("a full database takes puts again after compact, defragment and disarm, and not before", async () => {
    const operator = new Operator(3, { release, quotaBytes: 100_000 });
    expect(await operator.type(fillLine(100_000))).toContain("database space exceeded");
    expect(await operator.type("alarm list")).toContain("NOSPACE");
    await operator.type(`compaction ${operator.view.etcd.revision}`);
    expect(await operator.type("alarm disarm; put a $V")).toContain("database space exceeded");
    expect(await operator.type("defrag --cluster; put a 1")).toContain("database space exceeded");
    expect(await operator.type("alarm disarm; put a $V")).toMatch(/OK\n$/u);
    operator.order({ type: "crash", process: N2 }, { type: "restart", process: N2 });
    await operator.settle();
    expect(await operator.type("put b $V --endpoints=n2:2379")).toBe("OK\n");
    operator.expectSound();
  });

  it("a full database takes puts again once its members have restarted with a larger quota and the alarm is disarmed", async () => {
    const operator = new Operator(3, { release, quotaBytes: 100_000 });
    await operator.type(`put kept 1; ${fillLine(100_000)}`);
    expect(await operator.type("etcd --name=n1 --quota-backend-bytes=1MB")).toContain("a whole number of bytes");
    for (const name of ["n1", "n2", "n3"]) {
      operator.order({ type: "crash", process: id(name) });
      expect(await operator.type(`etcd --name=${name} --quota-backend-bytes=1000000`)).toContain("is starting");
      await operator.settle();
    }
    expect(await operator.type("get kept; put a $V")).toMatch(/kept\n1\n.*database space exceeded/su);
    expect(await operator.type("alarm disarm; put a $V; put b $V")).toMatch(/OK\nOK\n$/u);
    operator.expectSound();
  });

  it("a lost majority is restored from the survivor as a cluster of one, which grows to three", async () => {
    const operator = new Operator(3, { release });
    const clusterId = async (at: string) =>
      /"cluster_id":(\d+)/u.exec(await operator.type(`get a -w json --endpoints=${at}:2379`))?.[1];
    await operator.type("put a kept");
    const old = await clusterId("n1");
    operator.order({ type: "crash", process: N2 }, { type: "retire", process: N3 });
    expect(await operator.type("put a lost")).toContain("Error");
    await operator.type(`${saveLine("n1")} && ${restoreLine(release, FROM)}`);
    expect(operator.view.etcd.console).toMatchObject({ backups: ["n1.db"], folders: ["new"] });
    expect(await operator.type("etcd --data-dir new/ && put b 2")).toMatch(/new cluster.*OK/su);
    expect(operator.view.members).toHaveLength(1);
    for (const machine of ["n2", "n3"]) {
      expect(await operator.type(joinLine(machine))).toContain(`${machine} is starting`);
      await operator.settle();
    }
    expect((await operator.type("member list")).match(/, started/gu)).toHaveLength(3);
    expect(await operator.type("get a c --endpoints=n3:2379")).toBe("a\nkept\nb\n2\n");
    expect(await clusterId("n3")).toBe(await clusterId("n1"));
    expect(await clusterId("n3")).not.toBe(old);
    operator.expectSound();
  });

  it("a member that restarts without a quorum serves nobody until a second one runs", async () => {
    const operator = new Operator(3, { release });
    const starting = () => operator.view.etcd.members.flatMap((member) => (member.isStarting ? [member.id] : []));
    await operator.type("put a 1");
    operator.order(...[id("n1"), N2, N3].map((process) => ({ type: "crash", process }) as const));
    operator.order({ type: "restart", process: N2 });
    for (const line of ["get a --consistency=s", "member list", "endpoint status"])
      expect(await operator.type(`${line} --endpoints=n2:2379`)).toContain("context deadline exceeded");
    expect(starting()).toEqual([N2]);
    operator.order({ type: "restart", process: N3 });
    expect(await operator.type("get a --consistency=s --endpoints=n2:2379")).toBe("a\n1\n");
    operator.order({ type: "restart", process: id("n1") });
    await operator.settle();
    expect(starting()).toEqual([]);
    operator.expectSound();
  });
});

describe("a restore", () => {
  it("on all three members forms one cluster, without the writes made after the backup", async () => {
    const operator = new Operator(3);
    await operator.type(`put a 1; ${saveLine("n1")}; put b 2`);
    const all = "m1=http://n1:2380,m2=http://n2:2380,m3=http://n3:2380";
    for (const i of [1, 2, 3]) {
      const own = `--name m${i} --initial-cluster ${all} --initial-advertise-peer-urls http://n${i}:2380`;
      await operator.type(`etcdutl snapshot restore n1.db ${own} && etcd --name m${i}`);
    }
    expect(await operator.type("put c 3; get a d")).toBe("OK\na\n1\nc\n3\n");
    expect(operator.view.etcd.keys.map((key) => key.id).filter((key) => key.length === 1)).toEqual(["a", "c"]);
    expect(operator.view.recovery).toEqual({ lost: [], restoreCount: 1 });
    operator.expectSound();
  });

  it("is started once: repeating the command restarts the member, and a second restore rolls back again", async () => {
    const operator = new Operator(1);
    await operator.type(`${saveLine("n1")}; etcdutl snapshot restore n1.db; etcd; put a 1`);
    expect(await operator.type("etcd && echo yes")).toMatch(/running already[^\n]*\n$/u);
    operator.order({ type: "crash", process: id("n1") });
    expect(await operator.type("etcd; get a")).toContain("a\n1\n");
    expect(await operator.type("etcdutl snapshot restore n1.db --data-dir two; etcd --data-dir two; get a")).toMatch(
      /one cluster.\n$/u,
    );
    operator.expectSound();
  });

  async function playbackTimeAcross(bump: boolean): Promise<Operator> {
    const operator = new Operator(3);
    await operator.type(`${saveLine("n1")}; ${restoreLine(NEWEST, { ...FROM, bump })}; ${"put a 1; ".repeat(8)}`);
    operator.enter({ do: "line", text: 'watch --prefix "" -w json' });
    await operator.until(() => operator.output !== "");
    operator.enter({ do: "run", args: ["etcd", "--data-dir=new"], stdin: "" });
    return operator;
  }

  it("leaves an open watch silent about all changes up to the revision that it had reached", async () => {
    const operator = await playbackTimeAcross(false);
    await operator.until(() => operator.view.recovery?.restoreCount === 1);
    const restored = operator.view.etcd.revision;
    await operator.until(() => operator.output.includes("mod_revision"));
    expect(Number(/"mod_revision":(\d+)/u.exec(operator.output)?.[1])).toBeGreaterThan(restored + 8);
    operator.expectSound();
  });

  it("with a bumped revision notifies an open watch that it has missed events", async () => {
    const operator = await playbackTimeAcross(true);
    await operator.until(() => operator.view.etcd.console?.busy === false);
    expect(operator.output).toContain("required revision has been compacted");
    expect(operator.view.etcd.revision).toBeGreaterThan(1e9);
    operator.expectSound();
  });

  it.each([
    ["etcd --data-dir none", "no restored folder none"],
    ["etcd --name infra1", "No machine here is infra1"],
    ["etcd --name", "etcd --name n2 starts"],
    ["etcd --name n2 --auto-compaction-retention=1m", "--auto-compaction-retention cannot"],
    ["etcd --force-new-cluster", "Name the stopped member"],
    [`${restoreLine(NEWEST, { ...FROM, machine: "n12" })}; etcd --data-dir new`, "http://n12:2380"],
    [`${restoreLine(NEWEST, FROM)}; echo damaged file > new/member/snap/db; etcd --data-dir new`, "invalid database"],
  ])("that cannot start says why, and leaves the cluster alone: %s", async (line, why) => {
    const operator = new Operator(1);
    expect(await operator.type(`${saveLine("n1")}; ${line}`)).toContain(why);
    expect(operator.view).toMatchObject({ members: [{ role: "leader", incarnation: 1 }] });
  });
});

it("a wiped member panics at each start, until it is removed and added again", async () => {
  const operator = new Operator(3);
  const list = await operator.type("put a 1; member list");
  const process = operator.view.members?.find(({ role }) => role === "follower")?.id ?? N3;
  operator.order({ type: "crash", process }, { type: "wipe", process }, { type: "restart", process });
  await operator.until(() => operator.view.members?.some(({ liveness }) => liveness === "panicked") === true);
  expect(operator.view.recovery?.lost).toEqual([process]);
  const old = new RegExp(`(\\w+), started, ${process}`, "u").exec(list)?.[1];
  await operator.type(`member remove ${old} && ${joinLine(process)}`);
  expect(await operator.type(`get a --endpoints=${process}:2379`)).toBe("a\n1\n");
  expect(operator.view.recovery?.lost).toEqual([]);
  operator.expectSound();
});

it("adding a second member blocks the first until the second is started", async () => {
  const operator = new Operator(1);
  expect(await operator.type("member add n2 --peer-urls=http://n2:2380; put a 1")).toContain("deadline exceeded");
  expect(await operator.type("ETCD_NAME=n2 etcd; put a 1")).toBe("n2 is starting.\nOK\n");
  operator.expectSound();
});

it("etcdctl sends nothing to a paused member whose kernel accepts the connection", async () => {
  const operator = new Operator(3);
  await operator.type("put a 1");
  operator.order({ type: "pause", process: operator.view.members?.find(({ role }) => role === "follower")?.id ?? N3 });
  expect(await operator.type("get a; ".repeat(12))).toBe("a\n1\n".repeat(12));
});

it.each([
  ["pause", 5, false],
  ["pause", 15, true],
  ["crash", 5, true],
] as const)(
  "after a %s of the leader, a lock with a TTL of %i s at a follower is kept: %s",
  async (type, ttl, isKept) => {
    const operator = new Operator(3);
    await operator.settle();
    const [leader = N2, follower] = ["leader", "follower"].map(
      (wanted) => operator.view.members?.find(({ role }) => role === wanted)?.id,
    );
    const isHeld = () =>
      operator.view.etcd.keys.some((key) => key.id.startsWith("m/") && key.changes.at(-1)?.type === "put");
    operator.enter({ do: "line", text: `lock --ttl=${ttl} m --endpoints=${follower}:2379` });
    await operator.until(isHeld);
    // The next renewal is due a third of the TTL after the last, so the fault comes just before it.
    await operator.pass((ttl / 3 - 0.5) * SECOND);
    operator.order({ type, process: leader });
    await operator.pass(30 * SECOND);
    expect([isHeld(), operator.output.includes("session expired")]).toEqual([isKept, !isKept]);
    operator.order({ type: type === "pause" ? "resume" : "restart", process: leader });
    await operator.settle();
    operator.expectSound();
  },
);
