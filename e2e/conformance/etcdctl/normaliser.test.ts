import { describe, expect, it } from "vitest";
import { positionalArgs } from "./arguments.ts";
import { EtcdctlNormaliser } from "./normaliser.ts";
import { drawTable, readTable } from "./table.ts";

const [M1, M2, M3] = ["a000000000000001", "b000000000000002", "c000000000000003"] as const;
const [CLUSTER, LEASE, OTHER] = ["f00000000000000f", "694d0000000000aa", "694d0000000000ab"] as const;

function normaliser(...ids: readonly string[]): EtcdctlNormaliser {
  const addresses = { "ep:1": "127.0.0.1:2379", "ep:2": "127.0.0.1:23790", "peer:1": "127.0.0.1:2380" };
  return new EtcdctlNormaliser({
    cluster: CLUSTER,
    members: (ids.length > 0 ? ids : [M1, M2, M3]).map((id) => ({ id })),
    addresses,
  });
}
const decimal = (hex: string): string => BigInt(`0x${hex}`).toString();
const drawn = (hasLines: boolean, ...rows: readonly (readonly string[])[]): string =>
  drawTable({ rows, least: [], hasLines });

describe("a value that varies between runs", () => {
  it("gets the same placeholder wherever it appears, in hexadecimal, decimal or base64", () => {
    const it = normaliser();
    expect(it.stdout(["lease", "grant", "9"], `lease ${LEASE} granted with TTL(9s)\n`)).toBe(
      "lease <lease:1> granted with TTL(9s)\n",
    );
    const header = `"cluster_id":${decimal(CLUSTER)},"member_id":${decimal(M2)},"revision":2,"raft_term":7`;
    expect(it.stdout(["get", "k", "-w", "json"], `{${header},"lease":${decimal(LEASE)}}`)).toBe(
      '{"cluster_id":<cluster:dec>,"member_id":<member:2:dec>,"revision":2,"raft_term":<term:1>,"lease":<lease:1:dec>}',
    );
    expect(it.stdout(["get", "q", "--prefix"], `q/${OTHER}\nq/${LEASE}\n`)).toBe("q/<lease:2>\nq/<lease:1>\n");
    expect(
      it.stdout(["get", "q", "-w", "json"], `{"key":"${btoa(`lk/${LEASE}`)}","value":"${btoa("of no interest")}"}`),
    ).toBe(`{"key":"<b64:lk/<lease:1>>","value":"${btoa("of no interest")}"}`);
  });

  it("can be referenced by its placeholder once it has appeared", () => {
    const it = normaliser();
    it.stdout(["lease", "grant", "9"], `lease ${LEASE} granted`);
    expect(it.expand("<lease:1> <lease:1:dec> <member:3> <ep:2>")).toBe(
      `${LEASE} ${decimal(LEASE)} ${M3} 127.0.0.1:23790`,
    );
    expect(() => it.expand("<lease:2>")).toThrow("<lease:2> has not appeared");
  });

  it("leaves out the log lines of the Go client, and the stack of a panic", () => {
    const log = '{"level":"warn","msg":"retrying of unary invoker failed"}\n';
    expect(normaliser().stderr(["get", "k"], `${log}${log}Error: x\n`)).toBe("Error: x\n");
    const panic = "panic: bad value\n\ngoroutine 1 [running]:\nmain.main()\n";
    expect(normaliser().stderr(["txn"], panic)).toBe("panic: bad value\n<go stack>\n");
  });
});

describe("rows sorted by id", () => {
  it("are reordered by member", () => {
    const row = (id: string, name: string): string => `${id}, started, ${name}\n`;
    expect(normaliser(M3, M1, M2).stdout(["mem", "li"], row(M1, "m2") + row(M2, "m3") + row(M3, "m1"))).toBe(
      row("<member:1>", "m1") + row("<member:2>", "m2") + row("<member:3>", "m3"),
    );
  });
});

describe.each([false, true])("a table, with borders: %s", (hasLines) => {
  const args = ["endpoint", "hashkv", "-w", "table"];
  const given = drawn(hasLines, ["ENDPOINT", "HASH"], ["127.0.0.1:2379", "3000000000"], ["127.0.0.1:23790", "9"]);
  const wanted = drawn(hasLines, ["ENDPOINT", "HASH"], ["<ep:1>", "<hash:1>"], ["<ep:2>", "<hash:2>"]);

  it("is redrawn around its placeholders", () => {
    expect(normaliser().stdout(args, given)).toBe(wanted);
  });

  it("still differs when it was drawn wrongly", () => {
    expect(normaliser().stdout(args, given.replace("  127.0.0.1:2379 ", " 127.0.0.1:2379  "))).not.toBe(wanted);
  });

  it("keeps the width of a column that wrapped a long cell", () => {
    const table = {
      rows: [
        ["ID", "ERRORS"],
        ["x", "memberID:1"],
        ["", "NOSPACE"],
      ],
      least: [0, 30],
      hasLines,
    };
    expect(readTable(drawTable(table))).toStrictEqual(table);
  });
});

it("positional arguments are extracted without flags, and command prefixes are expanded", () => {
  expect(positionalArgs(["-w", "json", "--endpoints=x", "endp", "st", "--cluster", "--", "more"])).toStrictEqual([
    "endpoint",
    "status",
  ]);
});
