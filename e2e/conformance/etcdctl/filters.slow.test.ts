/** The console's shell and filters print what bash and the real programs print. */
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { Reader } from "./reader.ts";

const hasTools = process.platform === "linux" && spawnSync("bash", ["-c", "type grep awk cut base64"]).status === 0;
const hasJq = hasTools && spawnSync("jq", ["--version"]).status === 0;

const TEXT = String.raw`printf 'lease 69af granted with TTL(30s)\n/a/b, started, n1\n\n  Foo  bar\tbaz\nfoo.bar a+b {1}\n"revision":42,"x":7\nlast'`;
const JSON_TEXT = String.raw`echo '{"header":{"revision":7},"kvs":[{"key":"YQ==","1":[]},{"key":"<\n","o":{}}],"a-b":true} {"kvs":[]}'`;

const FILTERS = String.raw`grep foo
grep -i -n foo
grep -v '^$'
grep -c a
grep -o '[0-9]*'
egrep -o '"revision":[0-9]+|"x":[[:digit:]]{1,2}'
grep -Eo 'a|an|ant'
grep 'a+b {1}'
grep -o 'o\{2\}\|\(ar\)\+'
grep -F 'o.b'
grep -w bar
grep -x last
grep -A1 -B1 -n -e started -e last
grep -m1 -A1 a
grep -o '[^ ]*$'
grep -o '\<b\w*'
grep -o '(.*)'
grep -E '[]}]|\('
grep nothing
grep -q foo
head -2
head -n -2
head -c 7
tail -1
tail -n +6
tail -n 0
wc -l
cut -d' ' -f2
cut -d, -f1,3- -s
cut -c-3,5
cut -f2
base64
base64 -w0
base64 | base64 --decode
awk '{print $2}'
awk '{ print $NF, $1 }'
awk -F', ' '{print $3}'
awk -F: '{print}'`.split("\n");

const PATHS = [
  ".",
  "-c .",
  ".header.revision",
  "-r '.kvs[0].key'",
  "'.kvs[] | .key'",
  "'.kvs[-1]'",
  `'.["a-b"]'`,
  `'."a-b"'`,
  ".no.such",
  "-c '.[]'",
];

const LINES = [
  'A=$(echo a; echo "b  c"); echo $A "$A"',
  "echo `echo a`$(echo $(echo b)) \"$(printf 'c\\n\\n')\"d",
  "A=1; B=$(A=2; echo $A); echo $A $B",
  "A=$(false); echo $?; true && echo $(false) b",
  "false || echo a | grep a",
  'echo "$(echo ")")"',
  "A=$(cat <<EOF\nx $(echo y)\nEOF\n); echo $A",
  "A=1 sh -c 'echo $A; echo b' | tail -1",
  "echo a | sh -c 'cut -c1'",
  "export A=$(echo 1 2); echo $A",
  "alias a='echo x' b='a y | cut -c1-3'\nb\nunalias b; alias",
];

async function resultsOf(line: string) {
  const script = `${line}\necho code $?`;
  const real = spawnSync("bash", ["-O", "expand_aliases", "-c", script], {
    encoding: "utf8",
    env: { ...process.env, LC_ALL: "C" },
  });
  const { printed, notices } = await Reader.of(line, "echo code $?");
  return { ours: [printed["t1"], notices], real: [real.stdout, []] };
}

it
  .runIf(hasTools)
  .each([...FILTERS.map((filter) => [filter, `${TEXT} | ${filter}`]), ...LINES.map((line) => [line, line])])(
  "%s",
  async (_, line) => {
    const { ours, real } = await resultsOf(line);
    expect(ours).toEqual(real);
  },
);

it.runIf(hasJq).each(PATHS)("jq %s", async (path) => {
  const { ours, real } = await resultsOf(`${JSON_TEXT} | jq ${path}`);
  expect(ours).toEqual(real);
});

it("jq keeps an id's digits", async () => {
  expect((await Reader.of(`echo '{"ID":7587888471234567891}' | jq .ID`)).printed["t1"]).toBe("7587888471234567891\n");
});

it.each(["jq 'keys'", "jq '.a | length'", "awk 'NR==1'", "wc -w", "grep -r a", String.raw`grep '\(a\)\1'`])(
  "refuses %s by name",
  async (filter) => {
    const { notices } = await Reader.of(`echo {} | ${filter}`);
    expect(notices).toEqual([expect.stringContaining(`unsupported ${filter.split(" ")[0]} `)]);
  },
);
