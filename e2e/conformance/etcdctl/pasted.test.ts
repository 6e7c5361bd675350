/** Shell, tool and a member together: what is stored after a text was pasted, and what the person is told. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../../engine/base/units.ts";
import { toText } from "../../../engine/systems/etcd/core/api/bytes.ts";
import { type EtcdRelease, RELEASES } from "../../../engine/systems/etcd/core/releases.ts";
import { SimulatedEnvironment } from "./simulated-environment.ts";

async function pasted(etcd: EtcdRelease, text: string) {
  const environment = await SimulatedEnvironment.start({ session: "pasted", etcd, members: 1 }, 1);
  const from = environment.now;
  environment.paste(0, text);
  environment.paste(0, 'echo keys:; get "" --prefix --keys-only; echo end');
  expect(await environment.until(() => environment.printed(0).stdout.endsWith("end\n"), 60 * SECOND)).toBe(true);
  const { stdout, stderr } = environment.printed(0);
  const keys = stdout.slice(stdout.indexOf("keys:\n")).trim().split(/\n+/).slice(1, -1);
  return { keys, told: toText(stderr), seconds: Math.floor((environment.now - from) / SECOND) };
}

const BRANCHES = "\nput yes 1\n\nput no 1\n";

describe.each(RELEASES)("pasted at etcdctl %s", (release) => {
  it.each([
    ["panics over a compare", `txn -i\nvalue("k") == "1"\n${BRANCHES}`, "Unknown result op"],
    ["gets no client", `txn --endpoints=\n${BRANCHES}`, "no available endpoints"],
    ["is for a program that is not here", `ectl txn <<EOF\n${BRANCHES}\nEOF\netcdctl get a`, "ectl: not found"],
    ["has lost its first line", `mod("k") > "0"\n${BRANCHES}\netcdctl get a`, "taken for its input"],
    ["lacks its last empty line", `txn <<EOF\n${BRANCHES}EOF`, "ends with an empty line"],
    ["has curly quotes", `txn <<EOF\nmod(“k”) > “0”\n${BRANCHES}\nEOF`, 'Type " if you mean that'],
  ])("a transaction that %s runs neither branch", async (_, text, cause) => {
    expect(await pasted(release, text)).toMatchObject({ keys: [], told: expect.stringContaining(cause) });
  });

  it.each([
    [
      "spaces of a web page in a transaction",
      'txn\nmod("k")\u00a0=\u00a0"0"\n\u00a0\nput\u3000yes\u200b 1\n\nput no 1\n',
    ],
    ["a line break lost behind its backslash", "etcdctl put \\ --prev-kv yes 1"],
    [
      "a backup into a folder",
      "mkdir -p /backup && snapshot save /backup//a.db && snapshot save /tmp/a.db && put yes 1",
    ],
  ])("%s: runs as intended", async (_, text) => {
    expect(await pasted(release, text)).toMatchObject({ keys: ["yes"], told: "" });
  });

  it("the paste goes on after a command that the tool refuses", async () => {
    expect(await pasted(release, "etcdctl ls /\nput b 1")).toMatchObject({
      keys: ["b"],
      told: expect.stringContaining("API 2"),
    });
  });

  it("a script sleeps at its sleep commands", async () => {
    expect(await pasted(release, "etcdctl put a 1\nsleep 2.5 0.1m\netcdctl put b 1")).toEqual({
      keys: ["a", "b"],
      told: "",
      seconds: 8,
    });
  });

  it.each([
    ["set a 1", "API 2"],
    ["sleep soon", "number of seconds"],
  ])("%s is refused with its cause", async (line, cause) => {
    expect(await pasted(release, `${line}\nput b 1`)).toMatchObject({
      keys: ["b"],
      told: expect.stringContaining(cause),
    });
  });
});

it.each([
  ["3.7.4", "etcdctl snapshot restore a.db --data-dir d", "Use: etcdutl snapshot restore a.db --data-dir d"],
  ["3.7.4", "snapshot status a.db", "Use: etcdutl snapshot status a.db"],
  ["3.4.23", "etcdutl snapshot status a.db", "has no etcdutl"],
  ["3.4.23", "downgrade cancel", "does not know that yet"],
] as const)("%s gives a hint for a command from the other release: %s", async (release, line, hint) => {
  expect((await pasted(release, line)).told).toContain(hint);
});

it("3.7.4 waits two seconds before it deletes a range, unless the range delete is explicit", async () => {
  expect(await pasted("3.7.4", "put a 1; del a z")).toMatchObject({ keys: [], seconds: 2 });
  expect(await pasted("3.7.4", "put a 1; del a z --range")).toEqual({ keys: [], told: "", seconds: 0 });
});
