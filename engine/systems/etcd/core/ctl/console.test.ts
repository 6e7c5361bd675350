import { describe, expect, it } from "vitest";
import { rngFor } from "../../../../base/rng.ts";
import { SECOND } from "../../../../base/units.ts";
import type { ConsoleInput, ProcessId } from "../../../../bus/command.ts";
import { EffectList, type ProcessInput } from "../../../../bus/process.ts";
import { toText } from "../api/bytes.ts";
import { etcdError } from "../api/errors.ts";
import { KeyValue, Member, MemberAddResponse, PutResponse, RangeResponse, ResponseHeader } from "../api/messages.ts";
import type { ClientFrame, ServerFrame } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { Console } from "./console.ts";
import type { ConsoleConfig, ConsoleEvent } from "./console-types.ts";

const id = (name: string) => name as ProcessId;
const header = create(ResponseHeader, { clusterId: "7", memberId: "8" as never, revision: 3, raftTerm: 2 });

/** A console that a test drives by hand; members take every connection at once. */
class ConsoleFixture {
  readonly out = new EffectList();
  console: Console;
  now = 0;
  stdout = "";
  stderr = "";
  code: number | null = null;
  wakeAt: number | null = null;
  frames: { readonly connection: string; readonly frame: ClientFrame }[] = [];
  /** Whom it wanted a connection with. */
  readonly opened: string[] = [];

  constructor() {
    this.console = this.make();
    this.input({ type: "boot", incarnation: 1, files: [], settings: {} as never });
  }

  make(): Console {
    const addresses = { "n1:2379": id("n1"), "n2:2379": id("n2") };
    const config: ConsoleConfig = { addresses, endpoints: "n1:2379", release: "3.4.23" };
    return new Console(config, { id: id("c1"), rng: rngFor(1, "c1"), out: this.out });
  }

  input(input: ProcessInput): void {
    this.console.step(input, { mono: this.now, wall: this.now, awake: this.now });
    this.take();
  }

  take(): void {
    for (const effect of this.out.take()) {
      if (effect[0] === "open") this.opened.push(effect[2]);
      if (effect[0] === "open")
        this.input(
          effect[2] === id("n1")
            ? { type: "received", connection: effect[1], data: { type: "settings" } }
            : { type: "closed", connection: effect[1], reset: true },
        );
      else if (effect[0] === "transmit") this.frames.push({ connection: effect[1], frame: effect[2] as ClientFrame });
      else if (effect[0] === "wake") this.wakeAt = effect[1];
      else if (effect[0] === "emit") this.heard(effect[1] as ConsoleEvent);
    }
  }

  heard(event: ConsoleEvent): void {
    if (event.type === "console-output") this[event.stream] += toText(event.text);
    else if (event.type === "console-exit") this.code = event.code;
  }

  ask(input: ConsoleInput): void {
    this.input({ type: "asked", ask: { type: "console", client: id("c1"), input } });
  }

  line(text: string): void {
    this.code = null;
    this.ask({ do: "line", text });
  }

  answer(body: object): void {
    const { connection, frame } = this.lastCall();
    this.input({
      type: "received",
      connection,
      data: { type: "answer", call: frame.call, body } satisfies ServerFrame,
    });
  }

  lastCall() {
    const last = this.frames.findLast(({ frame }) => frame.type === "call");
    return last as { readonly connection: string; readonly frame: Extract<ClientFrame, { readonly type: "call" }> };
  }

  pass(span: number): void {
    const end = this.now + span;
    while (this.wakeAt !== null && this.wakeAt <= end) {
      this.now = Math.max(this.now, this.wakeAt);
      this.input({ type: "wake" });
    }
    this.now = end;
  }
}

describe("a console", () => {
  it("a typed command goes to the member, and its answer is printed", () => {
    const fixture = new ConsoleFixture();
    fixture.line("put k 'two words' --prev-kv");
    expect(fixture.lastCall().frame).toMatchObject({
      method: "KV/Put",
      body: { key: "k", value: "two words", prevKv: true },
    });
    fixture.answer(create(PutResponse, { header, prevKv: create(KeyValue, { key: "k", value: "old" }) }));
    expect([fixture.stdout, fixture.code]).toEqual(["OK\nk\nold\n", 0]);
  });

  it.each([
    ["lease grant 9223372036854775807", { ttl: Number.MAX_SAFE_INTEGER }],
    ["compact 9223372036854775807", { revision: Number.MAX_SAFE_INTEGER }],
    ["compact -- -9223372036854775808", { revision: Number.MIN_SAFE_INTEGER }],
  ])("an integer beyond the safe range is clamped before it is sent: %s", (line, body) => {
    const fixture = new ConsoleFixture();
    fixture.line(line);
    expect(fixture.lastCall().frame.body).toMatchObject(body);
  });

  it("text typed while a command runs is its standard input, until Ctrl-D", () => {
    const fixture = new ConsoleFixture();
    fixture.line("put k");
    fixture.line("first");
    fixture.ask({ do: "type", text: "second" });
    expect(fixture.frames).toEqual([]);
    fixture.ask({ do: "eof" });
    expect(fixture.lastCall().frame.body).toMatchObject({ value: "first\nsecond" });
  });

  it("a line typed ahead runs next, and is not used as standard input", () => {
    const fixture = new ConsoleFixture();
    for (const line of ["put a 1", "put b 2"]) fixture.line(line);
    expect(fixture.lastCall().frame).toMatchObject({ body: { key: "a" } });
    fixture.answer(create(PutResponse, { header }));
    expect(fixture.lastCall().frame).toMatchObject({ body: { key: "b", value: "2" } });
    fixture.answer(create(PutResponse, { header }));
    expect([fixture.stdout, fixture.stderr, fixture.code]).toEqual(["OK\nOK\n", "", 0]);
  });

  it("fails after the command timeout when nothing is listening, and names the address", () => {
    const fixture = new ConsoleFixture();
    fixture.line("get k --endpoints=n12:1 --command-timeout=3s");
    fixture.pass(2 * SECOND);
    expect(fixture.code).toBeNull();
    fixture.pass(2 * SECOND);
    const hint = "No machine here has the address n12:1. The members have n1:2379.\n";
    expect([fixture.stderr, fixture.code]).toEqual([`${hint}Error: context deadline exceeded\n`, 1]);
  });

  it("an endpoint that asks for TLS is reached without it, with a notice", () => {
    const notices = ["https://n1:2379", "n1:2379", "http://n1:2379"].map((endpoint) => {
      const fixture = new ConsoleFixture();
      fixture.line(`get k --insecure-transport=false --endpoints=${endpoint}`);
      expect(fixture.opened).toContain("n1");
      return fixture.stderr.startsWith("Certificates are ignored");
    });
    expect(notices).toEqual([true, true, false]);
  });

  it("Ctrl-C ends a command that has no signal handler, and the next command can be typed", () => {
    const fixture = new ConsoleFixture();
    fixture.line("watch k");
    fixture.ask({ do: "interrupt" });
    expect(fixture.code).toBe(130);
    fixture.line("version");
    expect([fixture.stdout, fixture.code]).toEqual(["etcdctl version: 3.4.23\nAPI version: 3.4\n", 0]);
  });

  it("a sleep survives a checkpoint, and Ctrl-C cancels it and the commands after it", () => {
    const fixture = new ConsoleFixture();
    fixture.line("sleep 2; echo woke; sleep 9; echo never");
    const checkpoint = structuredClone(fixture.console.checkpoint());
    fixture.console = fixture.make();
    fixture.console.restore(checkpoint);
    fixture.pass(3 * SECOND);
    fixture.ask({ do: "interrupt" });
    expect([fixture.stdout, fixture.code, fixture.wakeAt]).toEqual(["woke\n", 130, null]);
  });

  it("a rejected password fails before the command runs", () => {
    const fixture = new ConsoleFixture();
    fixture.line("--user=ann:wrong get k");
    expect(fixture.lastCall().frame).toMatchObject({
      method: "Auth/Authenticate",
      body: { name: "ann", password: "wrong" },
    });
    const { connection, frame } = fixture.lastCall();
    fixture.input({
      type: "received",
      connection,
      data: { type: "error", call: frame.call, error: etcdError("AuthFailed") },
    });
    expect(fixture.code).toBe(2);
    expect(fixture.stderr).toBe("Error: etcdserver: authentication failed, invalid user ID or password\n");
  });

  it("member add prints the new cluster from its response alone, without requesting a member list", () => {
    const fixture = new ConsoleFixture();
    fixture.line("etcdctl member add n4 --peer-urls=http://n4:2380");
    const old = create(Member, { id: "1" as never, name: "n1", peerUrls: ["http://n1:2380"] });
    const added = create(Member, { id: "4" as never, peerUrls: ["http://n4:2380"] });
    const before = fixture.frames.length;
    fixture.answer(create(MemberAddResponse, { header, member: added, members: [old, added] }));
    expect(fixture.code).toBe(0);
    expect(fixture.stdout).toContain('ETCD_INITIAL_CLUSTER="n1=http://n1:2380,n4=http://n4:2380"\n');
    expect(fixture.frames.slice(before)).toEqual([]);
  });

  it("3.4 asks the next endpoint for a token when one refuses, and all of them in the dial timeout", () => {
    const fixture = new ConsoleFixture();
    fixture.line("--endpoints=n1:2379,n2:2379 --user=ann:wrong get k");
    const { connection, frame } = fixture.lastCall();
    fixture.input({
      type: "received",
      connection,
      data: { type: "error", call: frame.call, error: etcdError("AuthFailed") },
    });
    expect([fixture.opened.at(-1), fixture.code]).toEqual(["n2", null]);
    fixture.pass(2 * SECOND);
    expect([fixture.stderr, fixture.code]).toEqual(["Error: context deadline exceeded\n", 2]);
  });

  it("exported variables persist, and setting the matching flag too is an error", () => {
    const fixture = new ConsoleFixture();
    fixture.line("export ETCDCTL_WRITE_OUT=json");
    fixture.line("get k");
    fixture.answer(create(RangeResponse, { header }));
    expect(fixture.stdout).toBe('{"header":{"cluster_id":7,"member_id":8,"revision":3,"raft_term":2}}\n');
    fixture.line("get k -w fields");
    expect(fixture.code).toBe(1);
    expect(fixture.stderr).toContain('conflicting environment variable "ETCDCTL_WRITE_OUT"');
  });

  it("a timeout, exported variables and refused ones survive a checkpoint", () => {
    const fixture = new ConsoleFixture();
    fixture.line("export A=1; B=$1; timeout 1 sleep 9; echo $?; printenv A; echo $B");
    const checkpoint = structuredClone(fixture.console.checkpoint());
    fixture.console = fixture.make();
    fixture.console.restore(checkpoint);
    fixture.pass(SECOND);
    expect(fixture.stdout).toBe("124\n1\n");
    expect(fixture.stderr).toContain("$B comes from a line that was skipped");
  });

  it("a half-typed transaction completes identically after resuming from a checkpoint", () => {
    const fixture = new ConsoleFixture();
    fixture.line("txn -i");
    fixture.line('value("k") = "1"');
    const checkpoint = structuredClone(fixture.console.checkpoint());
    fixture.console = fixture.make();
    fixture.console.restore(checkpoint);
    for (const line of ["", "put k 2", "", ""]) fixture.line(line);
    expect(fixture.stdout).toBe("compares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\n");
    expect(fixture.lastCall().frame).toMatchObject({
      method: "KV/Txn",
      body: { compare: [{ key: "k", value: "1" }], success: [{ requestPut: { key: "k", value: "2" } }], failure: [] },
    });
  });
});
