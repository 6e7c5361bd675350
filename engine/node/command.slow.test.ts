import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { get } from "node:http";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it, vi } from "vitest";
import type { Report, RunEvent } from "../../bin/etcd.mjs";
import type { GatewayInput } from "../gateway/protocol.ts";
import { TestGrpcClient } from "../../e2e/fixtures/gateway/client.ts";
import { headless, lease } from "../../e2e/fixtures/gateway/test-session.ts";
import { runFileOf } from "../run/run-file.ts";
import type { ProcessId } from "../bus/command.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";
import { nameInTasklist, pidInNetstat } from "./client-identity.ts";
import { startEtcd } from "./cluster.ts";
import { etcdCommand, exitCodeOf, shortfallOf } from "./command.ts";
import { ConnectionManager } from "./connection-manager.ts";
import { alwaysPassesEndpoints } from "./etcdctl-env.ts";
import { readCommandLine } from "./flags.ts";
import { lastLine } from "./log.ts";
import { runFilePieces } from "./report.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-command-"));
afterAll(() => rm(folder, { recursive: true }));

function file(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

describe("a usage error is one line and exit code 2, before the command starts", () => {
  const good = file("good.txt", "at 1s, crash n1\n");

  it.each([
    [["--stirct"], "There is no flag --stirct: did you mean --strict?"],
    [["-run", "X"], "put -- before your command"],
    [["--seed", "--strict"], "--seed needs a value."],
    [["--fault", "kill", "leader", "--"], 'Put the fault in double quotes: --fault "kill leader …".'],
    [["--seed", "1", "2", "--strict", "--"], 'Unexpected argument "2"'],
    [["--faults", join(folder, "none")], "none: there is no such file."],
    [["--faults", folder], ": it is a directory."],
    [["--faults", file("wide.txt", Buffer.from("heal", "utf16le"))], "nor UTF-16 with a byte order mark."],
    [["--faults", file("1252.txt", Buffer.from("# café", "latin1"))], "Save the file as UTF-8."],
    [["--faults", good, "--out", good], "would overwrite a file that is not a run file."],
    [["--out", folder], "name a file, not a directory."],
    [["--out", join(folder, "no", "run.json")], "there is no directory"],
    [["--allow-host", "http://a"], "An allowed host must be a name"],
    [["--faults", good, "--fault", "bad", "--"], 'lockstep: --fault: Cannot read "bad"'],
    [["--fault", "crash n1", "--fault", "crash n9"], "--fault number 2: There is no n9"],
    [["--faults", file("bad.txt", "#\rcrash n9"), "--faults", good], "bad.txt, line 2: There is no n9"],
    [["--faults", file("empty.txt", "# nothing")], "empty.txt contains no faults."],
    [["--fault", "when key k is sample-value, resume n1"], '"when key k is ***, resume n1" can never'],
    [["--no-mask", "--fault", "when key k is sample-value, resume n1"], "is sample-value, resume"],
    [["--fault", "pause the caller"], "does not say which caller"],
    [["--fault", "resume n1"], '"resume n1" can never trigger'],
  ])("%j", async (args, message) => {
    let printed = "";
    const stderr = vi.spyOn(process.stderr, "write").mockImplementation((text, done: unknown) => {
      printed += String(text);
      if (typeof done === "function") done();
      return true;
    });
    const code = await etcdCommand([...args, "no-such-command"], "0").finally(() => stderr.mockRestore());
    expect([code, printed.trimEnd().split("\n")]).toEqual([2, [expect.stringContaining(message)]]);
  });
});

it("faults keep their order, and the command keeps its own flags", () => {
  const { faults, command } = readCommandLine([
    "--faults=a",
    "--fault",
    "heal",
    "--faults",
    "b",
    "npm",
    "test",
    "--",
    "--seed",
  ]);
  expect([faults.map(({ value }) => value), command]).toEqual([
    ["a", "heal", "b"],
    ["npm", "test", "--", "--seed"],
  ]);
});

it.each([
  [["/opt/etcdctl/etcdctl", "--endpoints", "a", "get", "k"], true],
  [["sh", "-c", '"$ETCDCTL" --endpoints=$ETCD_ENDPOINTS get k'], true],
  [["sh", "-c", "etcdctl put k v; etcdctl --endpoints=a get k"], false],
  [["sh", "-c", "etcdctl --endpoints=$ETCDCTL_ENDPOINTS get k"], false],
  [["myapp", "--endpoints=a"], false],
])("ETCDCTL_ENDPOINTS is left out for %j: %s", (command, isLeftOut) => {
  expect(alwaysPassesEndpoints(command)).toBe(isLeftOut);
});

it("the library reports events, faults and lost locks", async () => {
  const [events, injections] = [[] as RunEvent[], [] as unknown[]];
  const etcd = await startEtcd({
    faults: "at 1h, crash n1\nresume n2",
    allowedHosts: ["etcd.test"],
    onEvent: (event) => events.push(event),
    onFault: (injection) => injections.push(injection),
  });
  const endpoint = etcd.endpoints[0] as string;
  const client = new TestGrpcClient(endpoint);
  await client.call("Lease/LeaseGrant", { id: lease(1), ttl: 2 });
  await client.call("Lock/Lock", { name: "job", lease: lease(1) });
  const gone = etcd.until("key brief exists");
  await Promise.all([client.call("KV/Put", { key: "brief" }), client.call("KV/DeleteRange", { key: "brief" }), gone]);
  const [response] = await once(
    get(`http://${endpoint}/version`, { headers: { host: "etcd.test" }, agent: false }),
    "response",
  );
  const injection = await etcd.inject("isolate the holder");
  // Blocking this thread stops the cluster, which may then catch up by at most one second.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_600);
  await etcd.until("a client has lost the lock");
  const report = await etcd.stop();
  expect(response.statusCode).toBe(200);
  expect(events.flatMap(({ type }) => (type === "warning" ? [] : [type]))).toEqual(["acquired", "injected", "expired"]);
  expect(JSON.stringify(events)).toMatch(/can never trigger.*behind the wall clock/);
  expect(report).toMatchObject({
    events,
    injected: [injection],
    untriggered: ["at 1h, crash n1", "resume n2"],
    violation: null,
    lost: [{ cause: "expired", lock: "job", held: true, client: injection.targets[0] }],
  });
  expect(injections).toEqual([injection]);
  expect(report.lag).toBeGreaterThan(0.5);
  expect(lastLine(report, true)).toBe("1 fault injected, 2 never triggered, 1 lock lost");

  /** With --no-strict, with neither flag, and with --strict. */
  const codes = (changes: Partial<Report>, code = 0, isTest = true): string => {
    const changed = { ...report, untriggered: [], ...changes };
    return [false, undefined, true]
      .map((strict) => exitCodeOf(code, changed, shortfallOf(changed, isTest, strict)))
      .join("");
  };
  expect([codes({}), codes({ injected: [] }), codes({ clients: [] }, 0, false)]).toEqual(["000", "000", "000"]);
  expect([codes({ untriggered: ["x"] }), codes({ clients: [] }), codes({ isFull: true })]).toEqual([
    "033",
    "033",
    "003",
  ]);
  expect([codes({ clients: [] }, 7), codes({ clients: [], violation: "x" })]).toEqual(["777", "111"]);
  expect(lastLine({ ...report, injected: [], untriggered: [] }, true)).toBe("0 faults injected, 1 lock lost");
  expect(lastLine({ ...report, injected: [] }, true)).toBe("this run tested nothing: no fault was injected");
});

it("a run file written in chunks has the same text", async () => {
  const { record } = (await headless()).run;
  expect([...runFilePieces(record)].join("")).toBe(runFileOf(record));
});

describe("client identity", () => {
  it("a new process avoids the slot of an ended one that has a fault", async () => {
    const opened: GatewayInput[] = [];
    const board = new ConnectionManager((inputs) => opened.push(...inputs.filter(({ input }) => input.do === "open")));
    // No process has such an id, so each counts as ended.
    const visit = async (n: number): Promise<string | undefined> => {
      board.connect(new Socket(), "n1" as ProcessId, { pid: 2 ** 30 + n, name: "etcdctl" }, () => undefined);
      board.disconnectAll();
      await new Promise(setImmediate);
      return opened.at(-1)?.client;
    };
    expect([await visit(1), await visit(2)]).toEqual(["p1", "p1"]);
    board.receive([{ is: "faulted", slots: SLOTS.slice(0, 1) }]);
    expect([await visit(2), await visit(3)]).toEqual(["p1", "p2"]);
    board.receive([{ is: "faulted", slots: SLOTS }]);
    expect(await visit(4)).toBe("p3");
    expect(opened.map(({ input }) => input.do === "open" && input.instance)).toEqual([1, 2, 2, 3, 4]);
  });

  it("Windows' tables are read in any language", () => {
    const table = [
      "  Proto  Lokale Adresse         Remoteadresse          Status           PID",
      "  TCP    127.0.0.1:2379         127.0.0.1:50123        HERGESTELLT     100",
      "  TCP    127.0.0.1:50123        127.0.0.1:23790        HERGESTELLT     200",
      "  TCP    127.0.0.1:50123        127.0.0.1:2379         WARTEND         0",
      "  TCP    127.0.0.1:50123        127.0.0.1:2379         HERGESTELLT     4321",
    ].join("\r\n");
    expect([pidInNetstat(table, 50_123, 2_379), pidInNetstat(table, 1, 2_379)]).toEqual([4_321, null]);
    expect([nameInTasklist('"lock.test.exe","4321","Console","1","9,000 K"'), nameInTasklist("INFO: none")]).toEqual([
      "lock.test",
      "client",
    ]);
  });
});
