/**
 * What each command comes to at a member that has no leader, as etcdctl 3.4.23 ends there: one of three members is left,
 * and has heard of nobody for a while. Seconds and texts were taken from the real tool at a real cluster.
 */
import { beforeAll, describe, expect, it } from "vitest";
import { SECOND } from "../../../engine/base/units.ts";
import { toText } from "../../../engine/systems/etcd/core/api/bytes.ts";
import { SimulatedEnvironment } from "./simulated-environment.ts";

const DEADLINE = "Error: context deadline exceeded\n";
/** Of the member's own seven seconds, which the client hears of when it would have waited longer. */
const UNKNOWN = "Error: rpc error: code = Unknown desc = context deadline exceeded\n";
const UNHEALTHY = "Error: etcdserver: unhealthy cluster\n";
const LONG = "--command-timeout=12s";

describe("without a leader", () => {
  let environment: SimulatedEnvironment;
  let used = 0;
  let ids: readonly string[] = [];

  /** At a console of its own. */
  async function run(line: string, stdin = "") {
    const console = used;
    used += 1;
    const from = environment.now;
    const expand = (word: string) => word.replace(/<m(\d)>/, (_, n: string) => ids[Number(n) - 1] ?? "");
    environment.run(console, line.split(" ").map(expand), stdin);
    await environment.until(() => environment.printed(console).code !== null, 30 * SECOND);
    const { stdout, stderr, code } = environment.printed(console);
    return {
      stdout: toText(stdout),
      stderr: toText(stderr),
      code,
      seconds: Math.floor((environment.now - from) / SECOND),
    };
  }

  beforeAll(async () => {
    environment = await SimulatedEnvironment.start({ session: "no-leader", members: 3 }, 60);
    ids = environment.names.members.map(({ id }) => id);
    await run("put a 1");
    await run("lease grant 600");
    await run("role add r");
    await run("user add u:p");
    await environment.until(() => false, 6 * SECOND);
    for (const member of ["m2", "m3"]) await environment.kill(member);
  });

  it.each([
    ["put a 2", 5, DEADLINE],
    [`put a 2 ${LONG}`, 7, UNKNOWN],
    ["get a", 5, DEADLINE],
    [`get a ${LONG}`, 12, DEADLINE],
    ["del a", 5, DEADLINE],
    ["compact 2", 5, DEADLINE],
    [`compact 2 ${LONG}`, 7, UNKNOWN],
    ["lease revoke 1234", 5, "Error: failed to revoke lease (context deadline exceeded)\n"],
    ["member remove <m3>", 5, DEADLINE],
    [`member remove <m3> ${LONG}`, 12, DEADLINE],
    ["member remove <m1>", 0, UNHEALTHY],
    ["member add m4 --peer-urls=http://127.0.0.1:23804", 0, UNHEALTHY],
    ["member update <m3> --peer-urls=http://127.0.0.1:23803", 5, DEADLINE],
    [`member update <m3> --peer-urls=http://127.0.0.1:23803 ${LONG}`, 12, DEADLINE],
    ["member promote <m3>", 5, DEADLINE],
    [`member promote <m3> ${LONG}`, 7, "Error: etcdserver: no leader\n"],
    ["alarm list", 5, DEADLINE],
    [`alarm disarm ${LONG}`, 7, UNKNOWN],
    ["user add v:p", 7, UNKNOWN],
    ["user list", 7, UNKNOWN],
    ["role list", 7, UNKNOWN],
    ["role grant-permission r read a", 7, UNKNOWN],
    ["user grant-role u r", 7, UNKNOWN],
    ["auth enable", 5, DEADLINE],
    ["lock q", 7, UNKNOWN],
    ["elect e v", 7, UNKNOWN],
  ])("%s ends after %i s", async (line, seconds, stderr) => {
    expect(await run(line)).toEqual({ stdout: "", stderr, code: 1, seconds });
  });

  it("lease grant ends after 5 s, with an error text that depends on timing", async () => {
    const { stderr, code, seconds } = await run("lease grant 5");
    expect(stderr).toMatch(/^Error: failed to grant lease \(.*context deadline exceeded\)\n$/);
    expect([code, seconds]).toEqual([1, 5]);
  });

  it("a transaction has no timeout of its own, and gets the member's timeout error", async () => {
    expect(await run("txn", "\nput a 3\n\n\n")).toEqual({ stdout: "", stderr: UNKNOWN, code: 1, seconds: 7 });
  });

  it("lease timetolive retries indefinitely", async () => {
    expect(await run("lease timetolive 1234")).toMatchObject({ stderr: "", code: null, seconds: 30 });
  });

  it("a renewal fails after the member's timeout", async () => {
    const answer = { stdout: "", stderr: "Error: etcdserver: no leader\n", code: 2, seconds: 7 };
    expect(await run("lease keep-alive --once 1234")).toEqual(answer);
  });

  it.each([
    ["get a --consistency=s", "a\n1\n"],
    ["lease list", /^found 1 leases\n/],
    ["member list", /^([0-9a-f]{16}, started, m\d, .*\n){3}$/],
    ["endpoint status", / etcdserver: no leader\n$/],
    ["defrag", /^Finished defragmenting/],
  ])("%s still works", async (line, stdout) => {
    const ran = await run(line);
    expect(ran).toMatchObject({ stderr: "", code: 0, seconds: 0 });
    expect(ran.stdout).toMatch(stdout);
  });
});
