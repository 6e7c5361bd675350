import { describe, expect, it } from "vitest";
import { RELEASES } from "../../releases.ts";
import { toolRulesOf } from "../rules.ts";
import { treeOf, txnRequests } from "../tree/index.ts";
import { get } from "../tree/keys.ts";
import { COMMANDS } from "../commands/index.ts";
import { type CobraCommand, localFlags, resolve } from "./command.ts";
import { flag, parseFlags } from "./flags.ts";
import { align, tabbedUsage } from "./tabbed-usage.ts";
import { usage } from "./usage.ts";

const OLD = toolRulesOf("3.4.23");
const [ETCDCTL, GET] = [treeOf("etcdctl", OLD), get(OLD)];

const FLAGS = [
  flag("bool", "prefix", ""),
  flag("bool", "listen", "", "", "l"),
  flag("int64", "limit", ""),
  flag("string", "write-out", "", "simple", "w"),
  flag("stringSlice", "endpoints", "", "[127.0.0.1:2379]"),
];

describe("flags", () => {
  it("may appear anywhere, the last one wins, and -- ends them", () => {
    expect(parseFlags(FLAGS, ["a", "--limit=1", "-wjson", "-l", "--limit", "2", "--", "--prefix"])).toMatchObject({
      values: { limit: 2, "write-out": "json", listen: true, prefix: false },
      words: ["a", "--prefix"],
    });
  });

  it("a repeated list flag appends, and its first value replaces the default", () => {
    expect(parseFlags(FLAGS, [])).toMatchObject({ values: { endpoints: ["127.0.0.1:2379"] } });
    expect(parseFlags(FLAGS, ["--endpoints=a,b", '--endpoints="c,d"'])).toMatchObject({
      values: { endpoints: ["a", "b", "c,d"] },
    });
    expect(parseFlags(FLAGS, ["--endpoints="])).toMatchObject({ values: { endpoints: [] } });
  });

  it("each error has pflag's message", () => {
    const error = (...args: string[]) => (parseFlags(FLAGS, args) as { readonly error?: string }).error;
    expect(error("--frob")).toBe("unknown flag: --frob");
    expect(error("-lz")).toBe("unknown shorthand flag: 'z' in -z");
    expect(error("--limit")).toBe("flag needs an argument: --limit");
    expect(error("-w")).toBe("flag needs an argument: 'w' in -w");
    expect(error("--prefix=maybe")).toBe(
      'invalid argument "maybe" for "--prefix" flag: strconv.ParseBool: parsing "maybe": invalid syntax',
    );
    expect(error("-l=x")).toContain('for "-l, --listen" flag');
    expect(error("--=x")).toBe("bad flag syntax: --=x");
  });
});

describe("commands", () => {
  const named = (...args: string[]) => {
    const found = resolve(ETCDCTL, args);
    return found.type === "run" ? found.path.map(({ name }) => name).join(" ") : found.type;
  };

  it("a unique prefix is enough, and an exact name wins", () => {
    expect(named("g", "a")).toBe("etcdctl get");
    expect(named("mem", "li")).toBe("etcdctl member list");
    expect(named("user", "add", "x")).toBe("etcdctl user add");
    expect(named("m", "list")).toBe("unknown");
  });

  it("a flag that is unknown at its position consumes the next argument", () => {
    expect(resolve(ETCDCTL, ["--prefix", "get", "a"])).toMatchObject({
      error: expect.stringMatching(/^unknown command "a" for "etcdctl"/),
    });
    expect(named("-w", "get", "put", "a", "b")).toBe("etcdctl put");
  });

  it("suggestions use edit distance and prefixes, ignoring case", () => {
    expect(resolve(ETCDCTL, ["PUT"])).toMatchObject({
      error: 'unknown command "PUT" for "etcdctl"\n\nDid you mean this?\n\tget\n\tput\n\tauth\n',
    });
  });

  it("a command group shows its usage, whatever follows", () => {
    expect(named("lease", "frob")).toBe("help");
    expect(named("lease")).toBe("help");
  });

  it.each(["etcdctl", "etcdutl"] as const)(
    "each command of %s has an implementation, and each implementation a command",
    (tool) => {
      const names = (of: CobraCommand, above: string): string[] => [
        ...(of.runnable ? [`${above}${of.name}`] : []),
        ...of.commands.flatMap((one) => names(one, `${above}${of.name} `)),
      ];
      const all = RELEASES.flatMap((release) => treeOf(tool, toolRulesOf(release)).commands)
        .flatMap((of) => names(of, ""))
        .filter((name) => name !== "help");
      expect(new Set(Object.keys(COMMANDS[tool]))).toEqual(new Set(all));
    },
  );
});

describe("usage", () => {
  it("cells of adjacent lines align in a column, padded to the next multiple of eight", () => {
    expect(align("a\tx\nlong enough\ty\n\n\tb\tz\n")).toBe("a\t\tx\nlong enough\ty\n\n\tb\tz\n");
  });

  it("the flags that a command inherits are global options", () => {
    const text = tabbedUsage([ETCDCTL, GET], "3.4.23");
    expect(text).toMatch(/^NAME:\n\tget - Gets the key or a range of keys\n\nUSAGE:\n\tetcdctl get \[options\]/);
    expect(text).toContain("\n      --limit=0\t\t\t\tMaximum number of results\n");
    expect(text).toContain('\nGLOBAL OPTIONS:\n      --cacert=""\t\t\t\tverify');
    expect(localFlags([ETCDCTL, GET]).map(({ name }) => name)).toContain("help");
  });

  it("requests inside a transaction show cobra's default usage", () => {
    expect(usage([txnRequests(OLD), GET])).toContain(
      '      --consistency string   Linearizable(l) or Serializable(s) (default "l")\n',
    );
  });
});
