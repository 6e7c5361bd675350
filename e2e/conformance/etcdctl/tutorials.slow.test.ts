/** What happens to blocks of the kinds that public tutorials have. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../../engine/base/units.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";
import { Reader } from "./reader.ts";

const CERTIFICATES = "--cacert=/pki/ca.crt --cert=/pki/server.crt --key /pki/server.key";
const matching = (pattern: RegExp) => expect.stringMatching(pattern);

it.each<[string, string, string, string[]]>([
  ["commands without a prompt", "etcdctl put c/1 a\nexport P=c/\nk=$P\n$ etcdctl get --prefix $k", "OK\nc/1\na\n", []],
  [
    "output that looks like commands",
    "$ etcdctl put k 1\ndel k\nmode=fast\netcdctl version: 3.5.0\n$ etcdctl get k",
    "OK\nk\n1\n",
    ["output"],
  ],
  ["a comment that names etcdctl", "# etcdctl talks to this member\nexport A=1\necho $A", "1\n", []],
  [
    "a comment that names a program",
    "# env\netcdctl put a 1\n# history\netcdctl get a\n# etcdctl del a",
    "OK\na\n1\n",
    [],
  ],
  [
    "a script's input under a lock",
    `lock l -- sh -c 'echo a | sh -c "true; cat"'`,
    "Error: exit status 1\n",
    ["unsupported cat without a pipe or a file"],
  ],
  ["a command in a comment", "# etcdctl put a 1\nexport A=1\nget a", "", []],
  ["root prompts", "# etcdctl put a 1\nOK\n# etcdctl get a\na\ndel a", "OK\na\n1\n", ["output"]],
  [
    "curl",
    "etcdctl put a 1\ncurl http://127.0.0.1:2379/health\netcdctl get a",
    "OK\na\n1\n",
    ["instead curl etcdctl endpoint health"],
  ],
  [
    "curl over several lines",
    `curl -L $URL/v3/lease/revoke \\\n  -d '{\n"ID": 1}' | jq .\nput a 1`,
    "OK\n",
    ["instead curl etcdctl lease revoke ID"],
  ],
  [
    "other programs",
    "$ sudo systemctl stop etcd\nls\n$ cd /tmp && etcdctl put a 1\n$ frobnicate\n./setup.sh",
    "OK\n",
    ["systemctl", "ls", "cd", "frobnicate", "./setup.sh"].map((name) => `lacking ${name}`),
  ],
  [
    "an address",
    "H=10.1.2.3\nE=$H:2379\netcdctl --endpoints=$E put a 1\netcdctl --endpoints=http://$E get a",
    "OK\na\n1\n",
    ["address-given 10.1.2.3:2379 n1"],
  ],
  [
    "ports of one machine",
    "put a 1 --endpoints=localhost:2379,127.0.0.1:22379,0.0.0.0:32379",
    "OK\n",
    ["address-given 127.0.0.1:22379 n2", "address-given 0.0.0.0:32379 n3"],
  ],
  [
    "certificates",
    `put a 1 --endpoints=https://127.0.0.1:2379 ${CERTIFICATES}\nETCDCTL_CACERT=/a put a 2`,
    "OK\nOK\n",
    ["certificates"],
  ],
  [
    "a snapshot",
    "etcdctl snapshot save /opt/backup.db",
    "Snapshot saved at /opt/backup.db\nServer version 3.7.0\n",
    [],
  ],
  ["etcdctl under a lock", "etcdctl lock job etcdctl put a 1\netcdctl get a", "OK\na\n1\n", []],
  ["a shell under a lock", "lock job -- sh -c 'echo $ETCD_LOCK_REV; sleep 0.1; echo mine'", "2\nmine\n", []],
  ["a failure under a lock", "lock job -- sh -c 'sleep 0.1; false'; echo $?", "Error: exit status 1\n1\n", []],
  [
    "a shortened lease command",
    "$ lease grant 60 > /dev/null\nlease 1a granted with TTL(60s)\n$ lease timetoliv 1a | cut -d' ' -f3",
    "granted\n",
    ["output", matching(/^lease-replaced/)],
  ],
  [
    "an unset variable in an assignment",
    "A=x$B\nexport C=$D\necho $A$C ${B:-b}",
    "x b\n",
    ["unset-empty B", "unset-empty D"],
  ],
  ["a mistake", "etcdctl get $X\n# a comment\netcdctl put a 1\nOK", "OK\n", ["unset X", "output"]],
  ["a lease's id", `ID=$(etcdctl lease grant 30 | awk '{print $2}')\netcdctl put s on --lease=$ID`, "OK\n", []],
  [
    "a revision",
    `etcdctl put a 1\nrev=$(etcdctl endpoint status -w json | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*' | head -1)\necho $rev`,
    "OK\n2\n",
    [],
  ],
  ["an alias", "alias e='etcdctl --endpoints=n1:2379'\ne put a 1\nOK\ne get a", "OK\na\n1\n", ["output"]],
  ["an alias of itself", "alias etcdctl='ETCDCTL_API=3 etcdctl'\netcdctl put a 1", "OK\n", []],
  [
    "a filter after a container's shell",
    `put a 1\nkubectl exec etcd -- sh -c "etcdctl get a" | tail -1`,
    "OK\n1\n",
    [],
  ],
  [
    "a filter that we lack",
    "etcdctl put a 1 | sed s/a/b/\netcdctl get a | grep -P a\netcdctl put b 1",
    "OK\n",
    ["lacking sed", "perl-pattern"],
  ],
  ["a result that we lack", "D=$(uuidgen)\netcdctl put a $D", "", ["not-found uuidgen", "needs-skipped $D"]],
])("%s", async (_, block, printed, notices) => {
  const reader = await Reader.of(block);
  expect([reader.printed["t1"] ?? "", reader.notices]).toEqual([printed, notices]);
});

it.each(["n12:2379", "10.1.2.300:2379", "10.1.2.3", "host:99999", ":port", "ftp://a:1"])(
  "refuses the address %s",
  async (address) => {
    const reader = await Reader.of(`put a 1 --command-timeout=0.5s --endpoints=${address}`);
    expect([reader.printed["t1"], reader.notices]).toEqual([matching(/Error/), [matching(/^no-machine/)]]);
  },
);

it("refuses a snapshot of several members that the reader has named", async () => {
  const reader = await Reader.of("snapshot save a.db --endpoints=n1:2379,n2:2379");
  expect(reader.printed["t1"]).toMatch(/not multiple/);
});

it("runs Kubernetes' backup and restore, with the command that the error gives", async () => {
  const peers =
    "--name=master --initial-cluster=master=https://10.0.0.5:2380 --initial-advertise-peer-urls=https://10.0.0.5:2380";
  const etcdctl = `ETCDCTL_API=3 etcdctl --endpoints=https://10.0.0.5:2379 ${CERTIFICATES}`;
  const reader = await Reader.of(
    `${etcdctl} put a 1\n${etcdctl} snapshot save /opt/a.db\n${etcdctl} del a`,
    `${etcdctl} snapshot restore /opt/a.db --data-dir /var/lib/new ${peers}`,
  );
  const command = `etcdutl snapshot restore /opt/a.db --data-dir /var/lib/new ${peers}`;
  expect(reader.notices).toContain(`moved-line 3.7.4 ${command}`);
  await reader.send({ do: "paste", text: `${command}\netcd --data-dir /var/lib/new\nsleep 3\n${etcdctl} get a` });
  await reader.wait(4 * SECOND);
  expect(reader.printed["t1"]).toMatch(/\na\n1\n$/);
});

describe("terminals", () => {
  it("hand a lock over when the first command's work ends", async () => {
    const reader = await Reader.of("etcdctl lock job sleep 20\netcdctl lock job echo second");
    await reader.wait(18 * SECOND);
    expect(reader.printed).toEqual({});
    await reader.wait(2 * SECOND);
    expect(reader.printed).toEqual({ t2: "second\n" });
  });

  it("release a lock whose work is interrupted", async () => {
    const reader = await Reader.of("lock job sleep 20", "lock job echo second");
    await reader.send({ do: "interrupt" });
    expect(reader.printed).toEqual({ t1: "Error: signal: interrupt\n", t2: "second\n" });
  });

  it.each(["^C\n$ ", "^Cme@box:~$ "])("are given back by a transcript's %j", async (between) => {
    const reader = await Reader.of(`$ etcdctl lock printer\nprinter/1a2b\n${between}etcdctl lock printer echo again`);
    expect(reader.printed).toEqual({ t1: matching(/^printer\/\w+\n\n?again\n$/) });
  });

  it("start a repeated watch once, wherever it is pasted", async () => {
    const reader = await Reader.of("$ etcdctl watch a", "$ etcdctl put a 1", "$ etcdctl watch a\nPUT\na\n1");
    await reader.send({ do: "paste", text: "etcdctl watch a\netcdctl put a 2" }, "t2");
    expect(reader.printed).toEqual({ t1: "PUT\na\n1\nPUT\na\n2\n", t2: "OK\nOK\n" });
    expect(reader.notices.filter((one) => one === "watch-running")).toHaveLength(2);
  });

  it("start a watch again if its terminal has crashed, or if it is typed", async () => {
    const reader = await Reader.of("watch a");
    await reader.send({ do: "line", text: "watch a" }, "t3");
    await reader.send({ do: "line", text: "put a 1" });
    expect(reader.printed).toEqual({ t1: "PUT\na\n1\n", t2: "OK\n", t3: "PUT\na\n1\n" });
    for (const process of ["c1", "t3"]) await reader.do({ type: "crash", process: process as ProcessId });
    await reader.send({ do: "paste", text: "watch a" }, "t2");
    expect(reader.commands.at(-1)).toBe("etcdctl watch a");
  });

  it("keep lines until one is free", async () => {
    const reader = await Reader.of("watch a", "watch b", "lock c", "lock c", "put a 1");
    expect(reader.notices.at(-1)).toBe("parked 4");
    await reader.send({ do: "interrupt" }, "t2");
    expect(reader.printed).toMatchObject({ t1: "PUT\na\n1\n", t2: "OK\n" });
  });

  it("run waiting pastes in their order", async () => {
    const reader = await Reader.of("watch a\nwatch b\nwatch c\nwatch d\necho first", "echo second");
    await reader.send({ do: "interrupt" });
    expect(reader.printed).toEqual({ t1: "first\nsecond\n" });
  });

  it("agree on addresses and aliases", async () => {
    const reader = await Reader.of(
      "alias e=etcdctl\ne watch a --endpoints=b:1\ne put a 1 --endpoints=a:1,b:1",
      "get a --endpoints=b:1",
    );
    expect(reader.notices.filter((one) => one.startsWith("address"))).toEqual([
      "address-given b:1 n1",
      "address-given a:1 n2",
    ]);
  });

  it.each(["\n", " "])("go on after an & and %j", async (gap) => {
    const reader = await Reader.of(
      `ID=$(lease grant 5 | cut -d' ' -f2)\nlease keep-alive $ID &${gap}put a 1 --lease $ID\nsleep 60 &${gap}sleep 9; get a`,
    );
    await reader.wait(10 * SECOND);
    expect(reader.printed).toEqual({ t1: matching(/keepalived/), t2: "OK\n", t3: "a\n1\n" });
  });

  it.each(["watch a | grep -v PUT | cut -c1", `watch a -- sh -c 'env | grep WATCH_V' `])(
    "filter %s at once",
    async (watch) => {
      const reader = await Reader.of(watch, "put a 17");
      expect(reader.printed["t1"]).toMatch(/^a\n1\n$|\nETCD_WATCH_VALUE="17"\n$/);
    },
  );
});

const MANY_FILES = Array.from({ length: 400 }, (_, i) => `echo > f${i}`).join("; ");

it.each([
  [`echo ${"$(echo ".repeat(9)}${")".repeat(9)}`, /^nested/],
  [`${Array.from({ length: 10 }, (_, i) => `alias a${i}=a${i + 1}`).join("; ")}\na0`, /^too-deep/],
  [`echo ${"$(true)".repeat(101)}`, /^too-much-work/],
  [`A=a; ${"A=$A$A; ".repeat(14)}echo $A | grep -Eo '(a*)*b|a'`, /^too-much-work/],
  [`${MANY_FILES}; echo ${"*a ".repeat(800)}`, /^too-much-work/],
  [`${MANY_FILES}; echo ${"*a ".repeat(40)}`, null],
  [`A=lock; lock ${Array.from({ length: 12 }, (_, i) => `l${i} etcdctl lock `).join("")}z echo`, null],
])("no line hangs the page (%#)", async (line, notice) => {
  const reader = await Reader.of(line, "echo alive");
  expect(reader.notices).toEqual(notice === null ? [] : [matching(notice)]);
  expect(reader.printed["t1"]).toMatch(/alive\n$/);
});

it("a script that starts itself twice does not hang the page", async () => {
  const reader = await Reader.of(`export A='sh -c "$A"; sh -c "$A"'; sh -c "$A"`, "echo alive");
  expect([reader.notices, reader.printed]).toEqual([["nested sh -c", "list-skipped"], { t1: "alive\n" }]);
});

/** A real etcd 3.7.4 gave these results after `kill -9`: the same ids and revision, the lease, and no uncommitted put. */
it.each(["n1", "n2", "n3"])("--force-new-cluster restarts %s alone, and the others can join", async (survivor) => {
  const others = ["n1", "n2", "n3"].filter((id) => id !== survivor);
  const status = "endpoint status -w json | jq -c .[0].Status.header | cut -d, -f1-3";
  const reader = await Reader.of(
    `export ETCDCTL_ENDPOINTS=${survivor}:2379\nlease grant 600 > /dev/null\nput kept 1 > /dev/null\n${status}`,
  );
  const before = reader.printed["t1"];
  const crash = (id: string) => reader.do({ type: "crash", process: id as ProcessId });
  await reader.send({ do: "line", text: `etcd --name ${survivor} --force-new-cluster` });
  for (const process of others) reader.run.command({ type: "crash", process: process as ProcessId });
  await reader.send({ do: "line", text: "put lost 1 --command-timeout=0.5s 2> /dev/null" });
  await crash(survivor);
  reader.printed["t1"] = "";
  await reader.send({
    do: "paste",
    text: `etcd --data-dir ${survivor}.etcd --force-new-cluster\nsleep 3\n${status}\nget "" --prefix\nlease list | head -1\nmember list | wc -l`,
  });
  await reader.wait(5 * SECOND);
  expect(reader.notices).toEqual([`server-already-running ${survivor}`, `server-forced ${survivor}`]);
  expect(reader.printed["t1"]).toBe(`${before}kept\n1\nfound 1 leases\n1\n`);
  for (const id of others) {
    await reader.send({ do: "line", text: `member add ${id} --peer-urls=http://${id}:2380 && etcd --name=${id}` });
    await reader.wait(10 * SECOND);
  }
  await crash(survivor);
  await reader.do({ type: "restart", process: survivor as ProcessId });
  await reader.send({ do: "line", text: "sleep 4; put b 1; member list | grep -c ' started'" });
  await reader.wait(8 * SECOND);
  expect(reader.printed["t1"]).toMatch(/OK\n3\n$/);
  expect(reader.run.keyframe().violation ?? null).toBeNull();
});
