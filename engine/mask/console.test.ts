import { assert, describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { DEFAULT_CONFIG } from "../run/config.ts";
import { Run } from "../run/run.ts";
import type { RunToShare } from "../run/run-file.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { ConsoleInput, ProcessId } from "../bus/command.ts";
import { accountIn } from "../systems/all/account.ts";
import { terminalsOf } from "../systems/etcd/terminals.ts";
import { hasSecrets, prepareRun } from "./prepare.ts";

const SPEC = {
  seed: 7,
  config: { ...DEFAULT_CONFIG, system: "etcd", members: 1, timing: "etcd", clients: 0, etcd: { console: true } },
} as const;

/** A text with several lines is pasted, and any other is typed. */
async function runOf(inputs: readonly (string | ConsoleInput)[]): Promise<RunToShare> {
  const run = new Run(SPEC, [], 50, ALL_SYSTEMS);
  await run.advance(3 * SECOND);
  for (const one of inputs) {
    const input = typeof one === "string" ? ({ do: one.includes("\n") ? "paste" : "line", text: one } as const) : one;
    expect(run.command({ type: "console", client: "c1" as ProcessId, input })).toBeNull();
    await run.advance(run.position.at + SECOND / 2);
  }
  return { spec: SPEC, commands: run.commands, n: run.position.n, at: run.position.at, hash: run.hash };
}

function masked(run: RunToShare): RunToShare {
  const prepared = prepareRun(ALL_SYSTEMS, run);
  assert(prepared.ok, JSON.stringify(prepared));
  return prepared.run;
}

const typedIn = ({ commands }: Pick<RunToShare, "commands">) =>
  commands.map(
    ({ command }) => command.type === "console" && ("text" in command.input ? command.input.text : command.input),
  );

function replayed({ spec, commands, n, at }: RunToShare) {
  const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
  run.replay(n, at);
  const screens = terminalsOf(accountIn(run.keyframe()).etcd!).flatMap(({ lines }) => lines.map(({ text }) => text));
  return { hash: run.hash, screen: screens.join("") };
}

/** Each line has its password between ⟦ and ⟧, followed by the number of its mask if that is not 1. */
const PLACES: Record<string, readonly string[]> = {
  "--user": ["etcdctl --user root:⟦s3cret-pw⟧ put /app/color blue", "get a --user=root:⟦s3cret-pw⟧"],
  "--password": ["get a --user root --password ⟦abc⟧", "get abc --user root --password=⟦abc⟧"],
  "quotes and escapes": [
    `get a --user 'root:⟦a b$c⟧'`,
    String.raw`get a --user root:⟦a\ b\$c⟧`,
    `get a --user root:"⟦密 码⟧2"`,
  ],
  "user add": ["user add bob:⟦p:w⟧", "user add --endpoints n1:2379 eve:⟦p:w⟧", "user add al --new-user-password=⟦x⟧2"],
  "a password that is the user's name": [
    "user add root:⟦root⟧",
    "user grant-role root root",
    "auth enable",
    "put root root --user root:⟦root⟧",
  ],
  "the password “password”": [
    "user add root --new-user-password=⟦password⟧",
    "get password --user root --password ⟦password⟧",
  ],
  "etcdctl's variables": [
    "export ETCDCTL_USER=root:⟦abc⟧",
    "get a",
    "ETCDCTL_USER=root ETCDCTL_PASSWORD='⟦d e⟧2' etcdctl get a",
  ],
  "other variables": [
    "U=root; P=⟦root⟧",
    'LOGIN="$U:$P"',
    "etcdctl --user $LOGIN get a",
    "get a --user root:${Q:-⟦def⟧2}",
  ],
  "a variable that is not used yet": ["ROOT_PASSWORD=⟦abc⟧"],
  "flags in a variable and an alias": [
    'AUTH="--user root:⟦abc⟧"',
    "etcdctl $AUTH get a",
    "alias e='etcdctl --user root:⟦def⟧2'",
  ],
  "a pipe": [
    "echo ⟦abc⟧ | etcdctl user add bob --interactive=false",
    String.raw`printf '⟦def⟧2\n⟦def⟧2\n' | etcdctl user passwd bob`,
    "echo ⟦ghi⟧3 | etcdctl --user bob get a",
    "etcdctl user passwd bob --interactive=false <<< ⟦jkl⟧4",
  ],
  "a file": ["echo ⟦abc⟧ > f", 'etcdctl --user root --password "$(cat f)" get a', "etcdctl --user root get a < f"],
  "a here-document": ["etcdctl user add bob <<EOF\n⟦abc⟧\n⟦abc⟧\nEOF"],
  prompts: ["user add root", "⟦it's $5⟧", "⟦it's $5⟧", "get a --user root", "⟦other⟧2"],
  "prompts that disagree": ["user add root", "⟦abc⟧", "⟦abd⟧2"],
  "a transcript": [
    "$ etcdctl user add root\nPassword of root: ⟦abc⟧\nType password of root again for confirmation: ⟦abc⟧\nUser root created",
  ],
  "a continued line": ["etcdctl get a --user \\", "root:⟦abc⟧"],
  "a wrapper": ['docker exec --user 1000:1000 -e ETCDCTL_PASSWORD=⟦abc⟧ etcd sh -c "etcdctl --user root:⟦def⟧2 get a"'],
  "refused lines": [
    "for u in a b; do etcdctl user add $u:⟦abc⟧; done",
    "etcdctl --user root:⟦def⟧2 gte a",
    "etcdctl –user “root:⟦ghi⟧3” get a",
    "etcdctl get a --user root --pasword ⟦jkl⟧4",
    "user add bob ⟦mno⟧5",
    'curl -u root:⟦pqr⟧6 https://root:⟦stu⟧7@n1:2379/v3/auth/authenticate -d \'{"password": "⟦vwx⟧8"}\'',
    "etcdctl get a --user 'root:⟦unclosed⟧9",
  ],
  "mistaken commands": [
    "etcdctl usr add root:⟦abc⟧",
    "etcdctl add user root:⟦abc⟧",
    "useradd root:⟦abc⟧",
    "etcdctl auth login root ⟦def⟧2",
    "etcdctl --user root: ⟦Ghi⟧3 get a",
    "export ETCDCTL_PASSWORD = ⟦abc⟧",
    "New password: ⟦jkl⟧4",
  ],
  "a password that begins a longer key": ["user add app:⟦app-secret⟧", "put app-secret-key x", "get app --prefix"],
  "a password with a shell's signs, and no quotes": [
    "user add bob:⟦abc⟧&⟦xyz⟧2",
    "user add bob:⟦ghi⟧3$⟦jkl⟧4",
    "user add bob:⟦P@⟧5$$⟦w0rd⟧6",
    "user add bob:⟦m⟧7{⟦n⟧8,⟦o⟧9}",
    "user add al:⟦abc⟧;⟦P@⟧5",
    "get a --user al:⟦abc⟧;get b",
  ],
  "a line that never runs": [
    "false && etcdctl --user root:⟦abc⟧2 get a",
    "sleep 600\netcdctl user add bob\n⟦def⟧\n⟦def⟧",
  ],
  "a long password that is also a value": [
    "user add bob:⟦s3cret-pw⟧",
    "put /db/url x=⟦s3cret-pw⟧; get /db/url # ⟦s3cret-pw⟧",
  ],
  "a token": ["get a --auth-jwt-token ⟦ey.J.x⟧"],
};

const MARKED = /⟦(.*?)⟧(\d?)/g;

it.each(Object.entries(PLACES))("masks a password in %s", async (_, lines) => {
  const run = masked(await runOf(lines.map((line) => line.replaceAll(MARKED, "$1"))));
  expect(typedIn(run)).toEqual(lines.map((line) => line.replaceAll(MARKED, (_all, _secret, n) => `masked-${n || 1}`)));
  expect(replayed(run).hash).toBe(run.hash);
  expect(hasSecrets(ALL_SYSTEMS, run)).toBe(false);
});

it.each([
  [["put user alice", "put password abc", "put /auth/user root:x", "get user"]],
  [["user add root --no-password", "user get root", "role add root", "user grant-role root root"]],
  [
    [
      "etcdctl --endpoints=http://n1:2379 user list",
      "TOKEN=token-01",
      "put login a:b",
      "put image docker://nginx:1.25@sha256:abc",
      "get a --user root:$UNSET",
    ],
  ],
  [["$ etcdctl user add root\nPassword of root: ****\nUser root created", "get a --user root:lockstep"]],
  // The second line goes into the prompt, and is typed again.
  [["get a --user root", "get b", "get b"]],
])("leaves the run %j as it is", async (lines) => {
  const run = await runOf(lines);
  expect(prepareRun(ALL_SYSTEMS, run)).toEqual({ ok: true, run, masked: [] });
});

it("masks the arguments and the input of a command that no shell has read", async () => {
  const add = (password: string) => ({ do: "run", args: ["user", "add", `bob:${password}`], stdin: null }) as const;
  const get = (password: string) => ({ do: "run", args: ["get", "a", "--user=bob"], stdin: `${password}\n` }) as const;
  expect(typedIn(masked(await runOf([add("a 'b"), get("c")])))).toEqual([add("masked-2"), get("masked-1")]);
});

describe("a run with authentication", () => {
  const SETUP = ["user add root:s3cret-pw", "user grant-role root root", "auth enable"];

  it("still accepts the right password and refuses a wrong one", async () => {
    const { screen } = replayed(
      masked(await runOf([...SETUP, "put a 1 --user root:s3cret-pw", "get a --user root:no"])),
    );
    expect(screen).toMatch(/put a 1 --user root:masked-1\nOK\nget a --user root:masked-2\n.*authentication failed/s);
  });

  it("keeps its branches, with the same masks, and hides a password in captions and names", async () => {
    const [one, other] = [
      await runOf([...SETUP, "get a"]),
      await runOf([...SETUP, "user add bob:abc --user root:s3cret-pw"]),
    ];
    const story = {
      title: "Is s3cret-pw safe?",
      captions: [{ at: 1, heading: "abc", text: "Run “user add bob:abc”, and “get a --user root:s3cr…”." }],
    };
    const run = masked({ ...one, story, futures: [{ ...other, name: "s3cret-pw" }] });
    expect(run.futures).toMatchObject([{ name: "masked-1", n: other.n, at: other.at }]);
    expect(typedIn(run.futures![0]!)).toEqual([
      ...typedIn(run).slice(0, 3),
      "user add bob:masked-2 --user root:masked-1",
    ]);
    expect(run.story).toEqual({
      title: "Is masked-1 safe?",
      captions: [{ at: 1, heading: "abc", text: "Run “user add bob:masked-2”, and “get a --user root:masked-1…”." }],
    });
  });

  it("gives a new password a mask that the run does not have yet", async () => {
    expect(typedIn(masked(await runOf(["user add a:masked-1", "user add b:abc"])))).toContain("user add b:masked-2");
  });
});

it("refuses a run that would go differently", async () => {
  const run = await runOf(["user add bob:s3cret-pw", "echo s3cret-pw | grep cret"]);
  expect(prepareRun(ALL_SYSTEMS, run)).toEqual({
    ok: false,
    problem: { why: "differs", at: 3.5 * SECOND, line: "echo masked-1 | grep cret" },
  });
});

it("refuses a run whose password was never typed", async () => {
  const run = await runOf([
    "put p abc",
    'etcdctl user add bob --new-user-password "$(etcdctl get p --print-value-only)"',
  ]);
  expect(prepareRun(ALL_SYSTEMS, run)).toEqual({ ok: false, problem: { why: "not-typed" } });
});
