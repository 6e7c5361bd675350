/** The shell with a tool that notes what it is given: what people paste, and what comes to run of it. */
import { describe, expect, it } from "vitest";
import { toText } from "../api/bytes.ts";
import { toolFor } from "../ctl/complete.ts";
import { typedIntoTxn } from "../ctl/transcript.ts";
import { Files } from "./files.ts";
import { readCommand } from "./grammar.ts";
import type { ConsoleMessage } from "./messages.ts";
import { PASTED_LINES_MAX, Shell } from "./shell.ts";
import type { Stdin } from "./stdin.ts";

class ShellFixture {
  /** Each run: its words, and what it read. */
  readonly ran: (readonly string[])[] = [];
  readonly env: Readonly<Record<string, string>>[] = [];
  readonly said: ConsoleMessage["rule"][] = [];
  readonly figures: ConsoleMessage["figures"][] = [];
  readonly read: string[] = [];
  out = "";
  readonly shell: Shell;
  /** Commands that end when the test says so. */
  holds = false;

  constructor() {
    const isTool = (name: string) => name === "etcdctl";
    this.shell = new Shell(
      {
        has: isTool,
        toolFor: (word, loosely) => toolFor(word, loosely, "3.7.4"),
        sleep: () => {},
        releaseHint: () => null,
        isEndless: () => false,
        clock: () => ({ awake: 0, wall: 0 }),
        typedInto: typedIntoTxn,
        preset: (name) => (name === "ENDPOINTS" ? "n1:2379,n2:2379" : null),
        start: (_, args, stdin, env) => {
          this.ran.push(args);
          this.env.push(env);
          this.#tool(args, stdin);
        },
      },
      {
        write: (_, text) => (this.out += toText(text)),
        say: ({ rule, figures }) => {
          this.said.push(rule);
          this.figures.push(figures);
        },
        echo: () => {},
      },
      new Files(),
    );
  }

  /** `txn` reads three parts; everything prints its first word. */
  #tool(args: readonly string[], stdin: Stdin): void {
    if (args[0] === "txn")
      for (let parts = 0; parts < 3;) {
        stdin.wanted = { is: "txn", part: parts };
        const line = stdin.line();
        if (line === null) break;
        if (line === "") parts += 1;
        else this.read.push(toText(line));
      }
    else if (args[0] === "put" && args.length === 2 && stdin.ended) this.read.push(toText(stdin.all()));
    if (args[1] === "grant")
      this.shell.print("stdout", `lease ${String(this.ran.length).padStart(16, "0")} granted with TTL(90s)\n`);
    else if (args.some((arg) => arg.endsWith("694d")))
      this.shell.print("stderr", "Error: etcdserver: requested lease not found\n");
    else this.shell.print("stdout", `${args[0]}\n`);
    const isWrong = args.includes("--wrong");
    if (!this.holds) this.shell.onExit(isWrong ? 1 : 0, isWrong);
  }

  paste(text: string): this {
    this.shell.enter(`${text}\n`);
    this.shell.runQueued();
    return this;
  }
}

const pasted = (text: string) => new ShellFixture().paste(text);

describe("a pasted line runs as intended", () => {
  it.each([
    "put a 1",
    "etcdctl put a 1",
    "$ put a 1",
    "$ etcdctl put a 1",
    "$etcdctl put a 1",
    "> etcdctl put a 1",
    "% etcdctl put a 1",
    "❯ etcdctl put a 1",
    "# etcdctl put a 1",
    "#etcdctl put a 1",
    "root@host:~$ etcdctl put a 1",
    "root@etcd-0:/var/lib# etcdctl put a 1",
    "user@mac ~ % etcdctl put a 1",
    "(venv) user@host:~/x$ etcdctl put a 1",
    "[root@host ~]# etcdctl put a 1",
    "bash-5.1$ etcdctl put a 1",
    "/ # etcdctl put a 1",
    "~ $ etcdctl put a 1",
    "etcd1:~$ etcdctl put a 1",
    "node1$ etcdctl put a 1",
    "me:~/src:0$ etcdctl put a 1",
    "me@box ~/src (main *) $ etcdctl put a 1",
    "[12:01:33] me in ~/src ❯ put a 1",
    "(⎈ prod:default) ~/src > etcdctl put a 1",
    "me@box MINGW64 /c/etcd λ etcdctl put a 1",
    "＄ etcdctl put a 1",
    "➜  ~ etcdctl put a 1",
    "➜  etcdctl put a 1",
    "➜  etcd git:(main) ✗ etcdctl put a 1",
    "I have no name!@etcd-0:/opt/bitnami/etcd$ etcdctl put a 1",
    "etcdctl put a ^\n  1",
    "etcdctl put a `\n  1",
    "PS C:\\etcd> .\\etcdctl.exe put a 1",
    "C:\\etcd>etcdctl.exe put a 1",
    "./etcdctl put a 1",
    "/usr/local/bin/etcdctl put a 1",
    "sudo etcdctl put a 1",
    "sudo -E ./etcdctl put a 1",
    "sudo ETCDCTL_API=3 etcdctl put a 1",
    "ETCDCTL_API=3 etcdctl put a 1",
    "env ETCDCTL_API=3 etcdctl put a 1",
    "docker exec -it etcd /usr/local/bin/etcdctl put a 1",
    "kubectl exec -n kube-system etcd-0 -- etcdctl put a 1",
    'docker exec etcd /bin/sh -c "export ETCDCTL_API=3 && etcdctl put a 1"',
    "1. etcdctl put a 1",
    "  12  etcdctl put a 1",
    "3) $ etcdctl put a 1",
    "- etcdctl put a 1",
    "Step 2: etcdctl put a 1",
    "第二步：etcdctl put a 1",
    "`etcdctl put a 1`",
    "```bash\netcdctl put a 1\n```",
    "\ufeffetcdctl put a 1",
    "etcdctl\u00a0put\u00a0a\u00a01",
    "etcdctl\u3000put\u3000a\u30001",
    "etcdctl put\u200b a 1\u200b",
    "\u001b[32m$ \u001b[0metcdctl put a 1",
    "etcdctl put a 1\r",
    "etcdctl put a 1 # a comment",
    "etcdctl put \\\n  a \\\n  1",
    "etcdctl put \\  \r\n  a 1",
    "$ etcdctl put a \\\n> 1",
    "etcdctl 'put' \"a\" '1'",
    "K=a; V=1; etcdctl put $K ${V}",
    'export V=1\nexport K="a"\netcdctl put $K ${V:-2}',
    "etcdctl put a ${V:-1}",
    "set V=1\netcdctl put a $V",
    "$env:V=1\netcdctl put a $V",
  ])("%j", (text) => {
    const fixture = pasted(text);
    expect([fixture.ran, fixture.said]).toEqual([[["put", "a", "1"]], []]);
  });

  it("the ENDPOINTS variable is predefined as the members' addresses, as tutorials assume", () => {
    expect(pasted("etcdctl --endpoints=$ENDPOINTS member list").ran).toEqual([
      ["--endpoints=n1:2379,n2:2379", "member", "list"],
    ]);
  });

  it("variables before a command apply only to it, and those on their own line persist", () => {
    const { env } = pasted("export A=1\nB=2 get a\nget a");
    expect(env).toEqual([{ A: "1", B: "2" }, { A: "1" }]);
  });

  it("quoted text is unchanged", () => {
    expect(pasted(`put 'a\u00a0 $x' "c \\"d\\" \\n" e\\ f '' "it's"`).ran).toEqual([
      ["put", "a\u00a0 $x", 'c "d" \\n', "e f", "", "it's"],
    ]);
  });
});

describe("the lease ids of a tutorial", () => {
  const [THEIRS, OURS] = ["32695410dcc0694d", "0000000000000001"];
  const uses = (id: string) => [
    `put a 1 --lease=${id}`,
    `put --lease ${id} b ${THEIRS}`,
    `lease timetolive --keys ${id}`,
  ];

  it.each([
    ["$ etcdctl ", ""],
    ["etcdctl ", ""],
    ["etcdctl ", "# "],
    ["", ""],
  ])("are replaced, with a note, after %j where the output after %j shows the grant", (prompt, comment) => {
    const lines = [`${prompt}lease grant 90`, `${comment}lease ${THEIRS} granted with TTL(90s)`];
    const fixture = pasted([...lines, ...uses(THEIRS).map((line) => prompt + line)].join("\n"));
    expect(fixture.ran.slice(1).map((args) => args.join(" "))).toEqual(uses(OURS));
    expect(fixture.said.filter((rule) => rule === "lease-replaced")).toHaveLength(3);
  });

  it("stay as typed otherwise, and the failure names the lease that was granted", () => {
    const fixture = pasted("lease grant 90").paste(`put a 1 --lease=${THEIRS}`).paste(`put a 1 --lease=${OURS}`);
    expect(fixture.ran[1]).toEqual(["put", "a", "1", `--lease=${THEIRS}`]);
    expect([fixture.said, fixture.figures]).toEqual([["lease-unknown"], [{ pasted: THEIRS, granted: OURS }]]);
  });
});

describe("a pasted text of several lines", () => {
  const three = [
    ["put", "a", "1"],
    ["get", "a"],
    ["del", "a"],
  ];
  it.each([
    ["plain", "put a 1\nget a\n\n# a comment\ndel a"],
    ["joined", "put a 1; get a && del a"],
    ["with prompts and what was printed", "$ etcdctl put a 1\nOK\n$ etcdctl get a\na\n1\n$ etcdctl del a\n1"],
    ["of root", "# etcdctl put a 1\nOK\n# etcdctl get a\na\n1\n# etcdctl del a\n1"],
    ["with names and what was printed", "etcdctl put a 1\nOK\netcdctl get a\na\n1\netcdctl del a\n1"],
    ["as the tool's own manual has it", "./etcdctl put a 1\n# OK\n./etcdctl get a\n# a\n# 1\n./etcdctl del a"],
    ["commented out", "etcdctl put a 1\n# etcdctl put a 2\netcdctl get a\netcdctl del a"],
    [
      "in a container",
      "docker exec box etcdctl put a 1\nOK\ndocker exec box etcdctl get a\na\n1\ndocker exec box etcdctl del a",
    ],
    [
      "in a pod",
      "kubectl exec e -- sh -c 'etcdctl put a 1'\nOK\nkubectl exec e -- /bin/etcdctl get a\nssh box etcdctl del a",
    ],
    ["with a custom prompt", "me:~:0$ etcdctl put a 1\nOK\nme:~:0$ etcdctl get a\na\nme:~:1$ etcdctl del a"],
    ["whose output is a command's name", "etcdctl put a 1\nOK\netcdctl get a\nlock\nversion\netcdctl del a"],
    ["numbered", "1. put a 1\n2. get a\n3. del a"],
  ])("%s", (_, text) => {
    expect(pasted(text).ran).toEqual(three);
  });

  it("&& and || use the previous command's exit code", () => {
    expect(pasted("false && put a 1\nfalse || put b 1\ntrue || put c 1\ntrue && get $?").ran).toEqual([
      ["put", "b", "1"],
      ["get", "0"],
    ]);
  });

  it("runs in order, one at a time, and stops when it is interrupted", () => {
    const fixture = new ShellFixture();
    fixture.holds = true;
    fixture.paste("put a 1\nput b 2\nput c 3");
    expect([fixture.ran.length, fixture.shell.waiting.lines]).toEqual([1, 2]);
    fixture.shell.onExit(0, false);
    fixture.shell.runQueued();
    expect([fixture.ran.length, fixture.shell.waiting.lines]).toEqual([2, 1]);
    fixture.shell.interrupt();
    fixture.shell.onExit(130, false);
    fixture.shell.runQueued();
    expect([fixture.ran.length, fixture.shell.waiting.lines]).toEqual([2, 0]);
  });

  it("that is too long is refused at once, with the limit", () => {
    const fixture = pasted("put a 1\n".repeat(PASTED_LINES_MAX));
    expect([fixture.ran, fixture.said, fixture.figures[0]?.["most"]]).toEqual([[], ["too-many"], PASTED_LINES_MAX]);
  });
});

describe("a transaction runs as one command, however it is written", () => {
  const BODY = 'mod("k") > "0"\n\nput k yes\n\nput k no\n\n';
  const lines = ['mod("k") > "0"', "put k yes", "put k no"];
  it.each([
    ["a here-document", `etcdctl txn <<EOF\n${BODY}EOF`],
    ["one whose end is quoted", `etcdctl txn <<'EOF'\n${BODY}EOF`],
    ["one without tabs", `etcdctl txn <<-EOF\n\t${BODY.replaceAll("\n", "\n\t")}EOF`],
    ["one behind prompts", `$ etcdctl txn <<EOF\n${`${BODY}EOF`.replace(/^/gm, "> ")}`],
    ["one in an indented text", `  etcdctl txn <<EOF\n${BODY}  EOF`],
    ["a here-string", `./etcdctl txn <<<'${BODY}'`],
    ["echo", `echo '${BODY}' | etcdctl txn`],
    ["echo -e", `echo -e 'mod("k") > "0"\\n\\nput k yes\\n\\nput k no\\n\\n' | etcdctl txn`],
    ["printf", `printf 'mod("k") > "0"\\n\\nput k yes\\n\\nput k no\\n\\n' | etcdctl txn`],
    ["cat", `cat <<EOF | etcdctl txn\n${BODY}EOF`],
    ["a file", `cat > t.txt <<EOF\n${BODY}EOF\netcdctl txn < t.txt`],
    ["typed", `etcdctl txn -i\n${BODY}`],
    [
      "with what the tool printed",
      'etcdctl txn -i\n\ncompares:\nmod("k") > "0"\n\nsuccess requests (get, put, del):\nput k yes\n\n' +
        "failure requests (get, put, del):\nput k no\n\nSUCCESS\n\nOK",
    ],
    [
      "with that as comments",
      './etcdctl txn --interactive\n\n# compares:\nmod("k") > "0"\n\n# success requests (get, put, del):\nput k yes\n\n' +
        "# failure requests (get, put, del):\nput k no\n\n# FAILURE\n\n# OK",
    ],
  ])("%s", (_, text) => {
    const fixture = pasted(text);
    expect([fixture.read, fixture.ran.length]).toEqual([lines, 1]);
  });

  it("typed line by line, it waits for its end", () => {
    const fixture = new ShellFixture();
    for (const line of ["txn <<EOF", ...BODY.split("\n").slice(0, -1)]) fixture.paste(line);
    expect([fixture.ran, fixture.shell.waiting.isOpen]).toEqual([[], true]);
    expect(fixture.paste("EOF").read).toEqual(lines);
  });

  it("variables in a here-document are expanded, unless its delimiter is quoted", () => {
    expect(pasted("V=1; put k <<EOF\n$V \\$V\nEOF").read).toEqual(["1 $V\n"]);
    expect(pasted("V=1; put k <<'EOF'\n$V\nEOF").read).toEqual(["$V\n"]);
  });
});

describe("a line that cannot run is explained, and the paste goes on", () => {
  it.each([
    ["put a $(uuidgen)", "not-found"],
    ["put a $((1 + 1))", "substitution"],
    ["put a `date", "substitution"],
    ["put a (b)", "parentheses"],
    ["for i in 1 2; do put a $i; done", "compound-skipped"],
    ["put <key> <value>", "placeholder"],
    ["| put a", "sign"],
    ["put a $nothing", "unset"],
    ["put a < nowhere", "no-file"],
  ])("%j", (line, rule) => {
    const fixture = pasted(`${line}\nput b 2`);
    expect([fixture.ran, fixture.said]).toEqual([[["put", "b", "2"]], [rule]]);
  });

  it("a loop that is entered line by line is skipped whole, with one notice", () => {
    const fixture = new ShellFixture();
    for (const line of ["for i in 1 2", "do", "put a 1", "done", "put b 2"]) fixture.paste(line);
    expect([fixture.ran, fixture.said]).toEqual([[["put", "b", "2"]], ["skipping"]]);
  });

  it("the input of a command that the tool cannot parse does not run", () => {
    const fixture = pasted("txn --wrong\n\nput b 2");
    expect([fixture.read, fixture.said]).toEqual([["put b 2"], []]);
    expect(pasted("watch -i --wrong\nput b 2").ran).toEqual([["watch", "-i", "--wrong"]]);
  });

  it("after a tool's error, the next lines run if they are not its input", () => {
    expect(pasted("get --wrong\nput b 2").ran.at(-1)).toEqual(["put", "b", "2"]);
  });

  it("a comment-only line and an unclosed quote each get a hint", () => {
    expect(pasted("# put a value").said).toEqual(["comment"]);
    const fixture = pasted("put a it's");
    expect([fixture.ran, fixture.said]).toEqual([[], ["open"]]);
    expect(fixture.paste("so'").ran).toEqual([["put", "a", "its\nso"]]);
  });
});

describe("lookalikes of shell characters are taken literally, with a hint", () => {
  it.each([
    ["put greeting “hello world”", ["put", "greeting", "“hello", "world”"], "“", '"'],
    ["put greeting ‘hello’", ["put", "greeting", "‘hello’"], "‘", "'"],
    ["get k —prefix", ["get", "k", "—prefix"], "—", "--"],
    ["get k –-prefix", ["get", "k", "–-prefix"], "–", "--"],
    ["get k －-prefix", ["get", "k", "－-prefix"], "－", "-"],
    ["get k –w json", ["get", "k", "–w", "json"], "–", "-"],
    ["put a 1；put b 2", ["put", "a", "1；put", "b", "2"], "；", ";"],
    ["get k --limit＝1", ["get", "k", "--limit＝1"], "＝", "="],
  ])("%s", (line, words, sign, meant) => {
    const fixture = pasted(line);
    expect([fixture.ran, fixture.said, fixture.figures]).toEqual([[words], ["look"], [{ sign, meant }]]);
  });

  it("prose is left alone", () => {
    expect(pasted("put k 你好，世界！ it’s 3–4 “quoted").said).toEqual(["look"]);
    expect(pasted(`put k 你好，世界！ it’s 3–4 '“quoted”'`).said).toEqual([]);
  });
});

describe("input that asks for too much work", () => {
  const enter = (text: string): ShellFixture => {
    const fixture = new ShellFixture();
    fixture.shell.enter(`${text}\n`);
    fixture.shell.runQueued();
    return fixture;
  };

  it.each([
    ["put a <(echo b)", "<("],
    ["get a >(cat)", ">("],
    ["get a 2>&-", ">&"],
    ["get a >&3", ">&"],
    ["put a <&0", "<&"],
    [" >&&", ">&"],
  ])("%s is refused, and nothing of it runs", (line, sign) => {
    expect(enter(line)).toMatchObject({ ran: [], figures: [{ sign }] });
  });

  it(">& before a file means the same as &>", () => {
    expect(readCommand("put a b >& /dev/null\n")).toEqual(readCommand("put a b &> /dev/null\n"));
  });

  it("no line of four signs is read in part, except up to an &", () => {
    const signs = "<>&|;()$#\\'-2a ".split("");
    const pairs = signs.flatMap((first) => signs.map((second) => first + second));
    const lines = pairs.flatMap((first) => pairs.map((second) => `${first}${second}\n`));
    const isPartial = (line: string) => {
      const read = readCommand(line);
      return read.type === "steps" && read.length < line.length && read.steps.at(-1)?.isBackground !== true;
    };
    expect(lines.filter(isPartial)).toEqual([]);
  });

  it("a line of percentages is not a row of prompts, but a hundred prompts before a command are", () => {
    const percentages = Array.from({ length: 100 }, (_, i) => `${i + 1}%`).join(" ");
    expect(enter(`${percentages} complete`).figures).toEqual([{ name: "1%" }]);
    expect(enter(`${"> ".repeat(100)}put a b`).ran).toEqual([["put", "a", "b"]]);
  });

  it("doubling a variable or a file is stopped, and the shell goes on working", () => {
    expect(enter(`a=x\n${"a=$a$a;".repeat(40)}`).said).toEqual(["too-much-text"]);
    const fixture = enter(`echo x > f\n${"cat f >> f;".repeat(40)}`);
    expect(fixture.said).toEqual(["too-much-text"]);
    fixture.shell.enter("echo $constructor\n");
    fixture.shell.enter("echo done\n");
    fixture.shell.runQueued();
    expect([fixture.said.at(-1), fixture.out]).toEqual(["unset", "done\n"]);
  });

  it("printf stops at the limit", () => {
    expect(enter(`printf ${"x".repeat(100_000)}%s${" a".repeat(10_000)}`).out).toMatch(/^printf: the output is longer/);
  });
});
