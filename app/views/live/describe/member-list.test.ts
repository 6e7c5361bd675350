import { globSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { ScriptedRun } from "../../picture/testing.ts";
import { LIST_LENGTH_MAX, readMemberList } from "./member-list.ts";

const SIMPLE = `8211f1d0f64f3269, started, etcd-10, https://10.0.1.10:2380,https://10.0.9.10:2380, https://10.0.1.10:2379, false
91bc3c398fb3c146, unstarted, , https://10.0.1.13:2380, , false
a8266ecf031671f3, started, etcd-9, https://10.0.1.11:2380, https://10.0.1.11:2379, false
fd422379fda50e48, started, spare, https://10.0.1.12:2380, https://10.0.1.12:2379, true
`;
const TABLE = `+------------------+-----------+---------+------------------------+------------------------+------------+
|        ID        |  STATUS   |  NAME   |       PEER ADDRS       |      CLIENT ADDRS      | IS LEARNER |
+------------------+-----------+---------+------------------------+------------------------+------------+
| 8211f1d0f64f3269 |   started | etcd-10 | https://10.0.1.10:2380 | https://10.0.1.10:2379 |      false |
| 91bc3c398fb3c146 | unstarted |         | https://10.0.1.13:2380 |                        |      false |
| a8266ecf031671f3 |   started |  etcd-9 | https://10.0.1.11:2380 | https://10.0.1.11:2379 |      false |
| fd422379fda50e48 |   started |   spare | https://10.0.1.12:2380 | https://10.0.1.12:2379 |       true |
+------------------+-----------+---------+------------------------+------------------------+------------+
`;
const JSON_LIST = `{"header":{"cluster_id":17237436991929493444,"member_id":9372538179322589801,"raft_term":2},"members":[\
{"ID":9372538179322589801,"name":"etcd-10","peerURLs":["https://10.0.1.10:2380"],"clientURLs":["https://10.0.1.10:2379"]},\
{"ID":10501334649042878790,"peerURLs":["https://10.0.1.13:2380"]},\
{"ID":12116493679084466675,"name":"etcd-9","peerURLs":["https://10.0.1.11:2380"],"clientURLs":["https://10.0.1.11:2379"]},\
{"ID":18249187646912138824,"name":"spare","peerURLs":["https://10.0.1.12:2380"],"isLearner":true}]}
`;
const READ = { voters: ["etcd-9", "etcd-10", ""], learners: ["spare"] };

describe.each([
  ["simple", SIMPLE],
  ["table", TABLE],
  ["JSON", JSON_LIST],
  ["indented JSON", JSON.stringify(JSON.parse(JSON_LIST), null, 2)],
])("the %s form", (_form, clean) => {
  it.each<[string, (text: string) => string]>([
    ["nothing else", (text) => text],
    ["prompts", (text) => `[root@ops ~]# etcdctl --endpoints=$\{EP} member list\n${text}\n[root@ops $\{PWD}]# `],
    ["a title", (text) => `Members, as started on Monday | production\n\n${text}`],
    ["empty rows", (text) => `\n\n${text.replaceAll("\n", "\n \n")}`],
    ["Windows line ends", (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`],
    ["a code fence", (text) => `\`\`\`\n${text.replaceAll(/^/gm, "    ")}\n\`\`\``],
    ["non-breaking spaces", (text) => text.replaceAll(" ", "\u00A0")],
  ])("is read with %s", (_change, change) => {
    expect(readMemberList(change(clean))).toEqual(READ);
  });
});

it("reads JSON that a terminal has wrapped", () => {
  expect(readMemberList(JSON_LIST.replaceAll(/.{80}/g, "$&\r\n"))).toEqual(READ);
});

it("finds the same members in every form that a real etcdctl has printed", () => {
  const lists = globSync("e2e/conformance/recordings/etcdctl/*/*member*.jsonl")
    .flatMap((path) => readFileSync(path, "utf8").trim().split("\n"))
    .map((line) => JSON.parse(line) as { args?: string[]; stdout: string; exit: number })
    .filter(({ args = [], exit }) => exit === 0 && /^member list(?!.*(?:fields|protobuf|help))/.test(args.join(" ")));
  expect(lists.length).toBeGreaterThan(50);
  for (const { stdout } of lists) {
    // A recording has placeholders for the values that differ between runs.
    const read = readMemberList(stdout.replaceAll(/<[^>]+>/g, "1"));
    if ("is" in read) throw new Error(`${read.is}: ${stdout}`);
    const all = [...read.voters, ...read.learners];
    expect(all.filter(Boolean).toSorted()).toEqual((stdout.match(/\bm\d\b/g) ?? []).toSorted());
    expect(all).toHaveLength(new Set(stdout.match(/<member:\d+/g)).size);
    expect(read.learners).toHaveLength(stdout.match(/true/g)?.length ?? 0);
  }
});

it.each(["", " -w table", " -w json", " -w json --hex"])("reads the console's `member list%s`", async (flags) => {
  const { view } = await ScriptedRun.of(`run etcd services=off; at 4; type etcdctl member list${flags}; at 5`);
  const screen = view.etcd!.console!.lines.map(({ text }) => text).join("\n");
  expect(readMemberList(screen)).toEqual({ voters: ["n1", "n2", "n3"], learners: [] });
});

it.each([
  ["an error", "Error: context deadline exceeded", { is: "no-members" }],
  ["JSON without members", '{"header":{"raft_term":2}}', { is: "no-members" }],
  ["half of the JSON", JSON_LIST.slice(0, 300), { is: "bad-json" }],
  ["a name that is no text", '{"members":[{"name":7}]}', { is: "bad-json" }],
  ["a row without its last column", SIMPLE.replace(", true", ""), { is: "cut-off", line: 4 }],
  ["a row without its name", SIMPLE.replace("etcd-9, ", ""), { is: "cut-off", line: 3 }],
  ["only a learner", SIMPLE.split("\n")[3]!, { is: "no-voters" }],
  ["ten voters", "1, started, a, b, c, false\n".repeat(10), { is: "too-many", voters: 10 }],
  ["a huge text", " ".repeat(LIST_LENGTH_MAX) + SIMPLE, { is: "too-long" }],
])("refuses %s", (_what, text, problem) => {
  expect(readMemberList(text)).toEqual(problem);
});
