import { expect, it } from "vitest";
import { DEFAULT_CONFIG, present, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import { Run } from "../../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../../engine/run/systems.ts";
import { accountIn } from "../../../../../engine/systems/all/account.ts";
import { type EtcdRelease, NEWEST, RELEASES } from "../../../../../engine/systems/etcd/core/releases.ts";
import { wordedLines } from "./shell-messages.ts";

const AUTH = "etcdctl user add root:pw\netcdctl user grant-role root root\netcdctl auth enable\n";
const txn = (body: string): string => `etcdctl txn <<EOF\n${body}\n\n\nEOF`;

async function linesAfter(text: string, release: EtcdRelease = NEWEST) {
  const etcd = { console: true, release };
  const config = { ...DEFAULT_CONFIG, system: "etcd", members: 1, clients: 0, etcd } as const;
  const run = new Run({ seed: 7, config }, [], undefined, ALL_SYSTEMS);
  await run.advance(SECOND);
  const input = { do: "paste", text: `${text}\n` } as const;
  expect(run.command({ type: "console", client: "c1" as ProcessId, input })).toBeNull();
  await run.advance(4 * SECOND);
  return present(accountIn(run.keyframe()).etcd?.console, "a console").lines;
}

it.each([
  [txn('compares:\nvalue("a") = "1"\n\nput a 2'), "leave out the headings", "标题"],
  [txn('value("a") = "1"\n\nsuccess requests (get, put, del):\nput a 2'), "leave out the headings", "标题"],
  [txn("\nput a 2\n\nfailure:"), "leave out the headings", "标题"],
  [`${AUTH}etcdctl role list`, "Add --user root", "--user root"],
  [`${AUTH}etcdctl put a 1`, "Add --user root", "--user root"],
  ["etcdctl lock j sh -c 'echo hi'", "lock NAME --", "lock 锁名 --"],
  ["etcdctl --endpoints n1:2379 lock --ttl 5 j \\\n  ls --color=auto", "lock NAME --", "lock 锁名 --"],
  ["etcdctl watch a sh -c 'echo hi'", "watch KEY --", "watch 键 --"],
])("ends the error of %j with a hint in each release", async (text, english, chinese) => {
  for (const release of RELEASES) {
    const lines = await linesAfter(text, release);
    const shown = wordedLines(lines, "en");
    expect(shown).toHaveLength(lines.length + 1);
    expect(shown.at(-1)).toMatchObject({ stream: "input", text: expect.stringContaining(english) });
    expect(wordedLines(lines, "zh-CN").at(-1)?.text).toContain(chinese);
  }
});

it.each([
  txn("nonsense"),
  "etcdctl user add '' --no-password",
  `${AUTH}etcdctl --user root:pw role list`,
  "etcdctl put a 'etcdserver: user name is empty'\netcdctl get a",
  "etcdctl lock j --tll 5",
  "etcdctl lock --ttl 5 j -x",
  "etcdctl lock j -- sh -c 'echo hi'",
  "etcdctl watch a z --prefx",
  "etcdctl put lock a b -c",
])("has no hint for %j", async (text) => {
  const lines = await linesAfter(text);
  expect(wordedLines(lines, "en")).toHaveLength(lines.length);
});

it("keeps each hint with its command, under a number of its own", async () => {
  const shown = wordedLines(await linesAfter(`${AUTH}etcdctl endpoint health\netcdctl get a`), "en");
  expect(
    shown
      .slice(6)
      .map(({ stream }) => stream)
      .join(" "),
  ).toMatch(/^(typed (stderr )+input ?){2}$/);
  expect(new Set(shown.map(({ n }) => n)).size).toBe(shown.length);
});
