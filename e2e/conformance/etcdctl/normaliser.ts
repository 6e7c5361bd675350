/**
 * Normalises etcdctl output so that two runs of a session can be compared (`docs/internals/recordings.md`). Ids,
 * addresses and time-dependent values become placeholders, consistently throughout a session, and unordered output is
 * sorted.
 */
import { positionalArgs } from "./arguments.ts";
import { drawTable, readTable, TABLE } from "./table.ts";

export interface Names {
  /** Sixteen hexadecimal digits, like the member ids. */
  readonly cluster: string;
  readonly members: readonly { readonly id: string }[];
  /** Maps `ep:1`, `peer:1` and so on to `host:port`. */
  readonly addresses: Readonly<Record<string, string>>;
}

/** Numbers that differ between runs. */
type VolatileKind = "term" | "index" | "hash";

const HEX_ID = /(?<![0-9A-Za-z])[1-9a-f][0-9a-f]{15}(?![0-9A-Za-z])/gu;
const DECIMAL_ID = /(?<![0-9A-Za-z])[1-9]\d{17,19}(?![0-9A-Za-z])/gu;
const LARGEST_ID = 2n ** 64n;

/** Other replacements, as pairs of a pattern and its substitute. */
const PLAIN: readonly (readonly [RegExp, string])[] = [
  [/("dbSize(?:InUse)?":|"DBSize(?:InUse)?" : |"totalSize":|"Size" : )\d+/gu, "$1<size>"],
  [/("totalKey":|"Keys" : )\d+/gu, "$1<keys>"],
  [/("(?:storageV|v)ersion":|"(?:Storage)?Version" : )"[\d.]+[^"]*"/gu, '$1"<version>"'],
  [/(etcd[cu]tl version: |^VERSION:\n\t)\d+\.\d+\.\d+\S*/gmu, "$1<version>"],
  [/(API version: |^API VERSION:\n\t)\d+\.\d+/gmu, "$1<api>"],
  [/(took = |"took":"|"Took" : |\]\. took )[\d.]+[µmn]?s/gu, "$1<took>"],
  // Go's protobuf prints one or two spaces, depending on the binary's hash.
  [/(memberID:\d+) +(?=alarm:)/gu, "$1 "],
  [/(marshal unsupported for type \S+) .*/gu, "$1"],
  [/remaining\(\d+s\)/gu, "remaining(<rem>s)"],
];
/** Usage texts contain this default, whatever the session's addresses are. */
const DEFAULT_ENDPOINT = "--endpoints=[127.0.0.1:2379]";
const VOLATILE_NUMBERS: readonly (readonly [RegExp, VolatileKind])[] = [
  [/("raft_?[tT]erm":|"RaftTerm" : )(\d+)/gu, "term"],
  [/("raft(?:Applied)?Index":|"Raft(?:Applied)?Index" : )(\d+)/gu, "index"],
  [/("hash":|"Hash" : )(\d+)/gu, "hash"],
];
const COLUMNS: Readonly<Record<string, VolatileKind | `<${string}>`>> = {
  VERSION: "<version>",
  "STORAGE VERSION": "<version>",
  "DB SIZE": "<size>",
  "TOTAL SIZE": "<size>",
  "IN USE": "<size>",
  "PERCENTAGE NOT IN USE": "<size>",
  "TOTAL KEYS": "<keys>",
  TOOK: "<took>",
  "RAFT TERM": "term",
  "RAFT INDEX": "index",
  "RAFT APPLIED INDEX": "index",
  HASH: "hash",
};

/** The meaning of each column in a `-w simple` row with `count` columns. Null leaves a column unchanged. */
function simpleColumns(about: string, count: number): readonly (string | null)[] {
  const [size, version] = ["DB SIZE", "VERSION"];
  const raft = ["RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX"];
  if (about === "endpoint status" && count >= 16)
    return [null, null, version, version, size, size, size, null, null, null, ...raft];
  if (about === "endpoint status" && count >= 9) return [null, null, version, size, null, null, ...raft];
  if (about === "endpoint hashkv" && (count === 2 || count === 3)) return [null, "HASH"];
  if (about === "snapshot status" && count === 5) return ["HASH", null, null, "TOTAL SIZE"];
  if (about.startsWith("hashkv ") && count === 3) return ["HASH"];
  if (about === "snapshot status" && count === 4) return ["HASH", null, "TOTAL KEYS", "TOTAL SIZE"];
  return [];
}

/** Removes log lines (JSON from the Go client, columns from etcdutl), which are not compared. */
export const withoutLog = (text: string): string =>
  text.replaceAll(/^(?:\{"level":"|\d{4}-\S+\t(?:info|warn)\t).*\n/gmu, "");

export class EtcdctlNormaliser {
  /** Maps hexadecimal ids to `lease:1`, `member:2` or `cluster`. */
  readonly #ids = new Map<string, string>();
  readonly #counts = { lease: 0, member: 0 };
  readonly #numbers = {
    term: new Map<string, string>(),
    index: new Map<string, string>(),
    hash: new Map<string, string>(),
  };
  readonly #addresses: Names["addresses"];

  constructor({ cluster, members, addresses }: Names) {
    this.#addresses = addresses;
    this.#ids.set(cluster, "cluster");
    for (const { id } of members) this.#id(id, "member");
  }

  /** Replaces placeholders with this run's values. */
  expand(text: string): string {
    return text
      .replace(/<((?:ep|peer):\w+)>/gu, (all, name: string) => this.#addresses[name] ?? all)
      .replace(/<(lease:\d+|member:\d+|cluster)(:dec)?>/gu, (all, name: string, decimal?: string) => {
        const [hex] = [...this.#ids].find(([, known]) => known === name) ?? [];
        if (hex === undefined) throw new Error(`${all} has not appeared`);
        return decimal === undefined ? hex : fromHex(hex);
      });
  }

  stdout(args: readonly string[], text: string): string {
    return sortByPlaceholder(args, this.#replaceVolatile(args, text));
  }

  stderr(args: readonly string[], text: string): string {
    const output = withoutLog(text)
      .replace(/^((?:panic|fatal error): [^\n]*\n)(?:\[signal [^\n]*\n)?\ngoroutine [^]*$/mu, "$1<go stack>\n")
      .replaceAll(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ /gmu, "<date> ");
    return sortByPlaceholder(args, this.#replaceVolatile(args, output));
  }

  #id(hex: string, kind: "lease" | "member"): string {
    const known = this.#ids.get(hex);
    if (known !== undefined) return known;
    this.#counts[kind] += 1;
    const name = `${kind}:${this.#counts[kind]}`;
    this.#ids.set(hex, name);
    return name;
  }

  /** Zero is not replaced. */
  #placeholderFor(kind: VolatileKind, value: string): string {
    if (value === "0") return value;
    const all = this.#numbers[kind];
    const name = all.get(value) ?? `<${kind}:${all.size + 1}>`;
    all.set(value, name);
    return name;
  }

  /** Tables are parsed and redrawn, because placeholders change the column widths. */
  #replaceVolatile(args: readonly string[], text: string): string {
    const table = TABLE.exec(text);
    if (table === null) return this.#rows(args, text);
    const [drawn] = table;
    const [before, after] = [text.slice(0, table.index), text.slice(table.index + drawn.length)];
    return this.#rows(args, before) + this.#table(args, drawn) + this.#replaceVolatile(args, after);
  }

  #table(args: readonly string[], text: string): string {
    const table = readTable(text);
    // A badly drawn table is not redrawn, so that the comparison reports it.
    if (table === null || drawTable(table) !== text) return this.#text(args, text);
    const [head = [], ...body] = table.rows;
    const rows = body.map((row) => row.map((cell, i) => this.#cell(args, head[i] ?? "", cell)));
    const sorted = sortsRows(args) ? rows.sort((a, b) => rank(a[0]) - rank(b[0])) : rows;
    return drawTable({ ...table, rows: [head, ...sorted] });
  }

  #cell(args: readonly string[], column: string, cell: string): string {
    const kind = COLUMNS[column];
    if (kind === undefined || cell === "") return this.#text(args, cell);
    if (kind !== "term" && kind !== "index" && kind !== "hash") return kind;
    // A snapshot's hash is hexadecimal.
    return this.#placeholderFor(kind, kind === "hash" && positionalArgs(args)[0] === "snapshot" ? fromHex(cell) : cell);
  }

  /** In `-w simple` rows, only the column shows what a number means. */
  #rows(args: readonly string[], text: string): string {
    const about = positionalArgs(args).slice(0, 2).join(" ");
    const replaced = text.replaceAll(/^[^\s"{[][^\n]*, [^\n]*$/gmu, (line) => {
      const cells = line.split(", ");
      const columns = simpleColumns(about, cells.length);
      return cells.map((cell, i) => (columns[i] ? this.#cell(args, columns[i], cell) : cell)).join(", ");
    });
    return this.#text(args, replaced);
  }

  #text(args: readonly string[], given: string): string {
    const [command, sub] = positionalArgs(args);
    let text = given.replaceAll(DEFAULT_ENDPOINT, "--endpoints=[<default>]");
    for (const [name, address] of Object.entries(this.#addresses))
      text = text.replaceAll(new RegExp(`${address.replaceAll(".", "\\.")}(?![\\w.])`, "gu"), `<${name}>`);
    for (const [pattern, kind] of VOLATILE_NUMBERS)
      text = text.replace(pattern, (_all, before: string, value: string) => before + this.#placeholderFor(kind, value));
    for (const [pattern, placeholder] of PLAIN) text = text.replace(pattern, placeholder);
    if (command === "lease" && sub === "timetolive") text = text.replaceAll(/("ttl":|"TTL" : )\d+/gu, "$1<rem>");
    const kind = command === "member" ? "member" : "lease";
    return this.#allIds(this.#base64(text, kind), kind);
  }

  #allIds(text: string, kind: "lease" | "member"): string {
    return text
      .replaceAll(HEX_ID, (hex) => `<${this.#id(hex, kind)}>`)
      .replaceAll(DECIMAL_ID, (decimal) =>
        BigInt(decimal) < LARGEST_ID ? `<${this.#id(toHex(decimal), kind)}:dec>` : decimal,
      );
  }

  /** Normalises a key or value that contains an id, such as a lock's key. */
  #base64(text: string, kind: "lease" | "member"): string {
    return text.replaceAll(/"([A-Za-z0-9+/]{20,}={0,2})"/gu, (all, base64: string) => {
      const bytes = Buffer.from(base64, "base64");
      const plain = bytes.toString("utf8");
      if (!Buffer.from(plain, "utf8").equals(bytes)) return all;
      const replaced = this.#allIds(plain, kind);
      return replaced === plain ? all : `"<b64:${replaced}>"`;
    });
  }
}

const fromHex = (hex: string): string => BigInt(`0x${hex}`).toString();
const toHex = (decimal: string): string => BigInt(decimal).toString(16).padStart(16, "0");

// ── order ──

/** Whether the order of the rows depends on ids or on the order of responses. */
function sortsRows(args: readonly string[]): boolean {
  const [command, sub] = positionalArgs(args);
  const isOfAll = args.includes("--cluster");
  return (
    (command === "member" && sub === "list") ||
    (command === "endpoint" && (sub === "health" || isOfAll)) ||
    (command === "defrag" && isOfAll)
  );
}

/** The number of the member that a row describes. */
function rank(text = ""): number {
  return Number(/<(?:member|ep|peer):(\d+)/u.exec(text)?.[1] ?? 99);
}

function sorted(text: string, separator: RegExp, joined: string): string {
  return text
    .split(separator)
    .sort((a, b) => rank(a) - rank(b))
    .join(joined);
}

const sortedJson = (list: string): string => sorted(list, /(?<=\}),(?=\{)/u, ",");

/**
 * Converts the output of another recorder to this normaliser's form. Such a recorder may keep an alarm's spacing, leave
 * an unnamed member unsorted, and treat the first member's id as a header line.
 */
export function renormalise(args: readonly string[], recorded: string): string {
  const corrected = recorded
    .replaceAll(/(memberID:\S+) +(?=alarm:)/gu, "$1 ")
    .replace(/^("ID" : .*\n)("ID" : [^]*?\n\n)(?="Name" : )/mu, "$2$1");
  return sortByPlaceholder(args, corrected);
}

/** Sorts the output by placeholder. */
function sortByPlaceholder(args: readonly string[], text: string): string {
  const [command, sub] = positionalArgs(args);
  const ordered = (command === "lease" && sub === "timetolive" ? keysInOrder(text) : text)
    .replaceAll(
      /^(ETCD_INITIAL_CLUSTER=")(.*)"$/gmu,
      (_all, before: string, list: string) => `${before}${sorted(list, /,(?=[^,=]*=)/u, ",")}"`,
    )
    .replaceAll(
      /("members":\[)(\{.*?\})(\])/gu,
      (_all, a: string, list: string, z: string) => a + sortedJson(list) + z,
    );
  if (!sortsRows(args)) return ordered;
  if (ordered.startsWith("[{"))
    return ordered.replace(/^\[(\{.*\})\]/u, (_all, list: string) => `[${sortedJson(list)}]`);
  if (ordered.startsWith('"')) {
    // `-w fields` prints blocks that end with an empty line. A member list has a header before them.
    const head = command === "member" ? ordered.slice(0, ordered.indexOf('"ID" : ')) : "";
    return head + sorted(ordered.slice(head.length), /(?<=\n\n)/u, "");
  }
  // Table rows are already sorted.
  return /^[+{┌]/u.test(ordered) ? ordered : sorted(ordered, /(?<=\n)/u, "");
}

/** The server lists a lease's keys in arbitrary order. */
function keysInOrder(text: string): string {
  const list = (separator: string) => (_all: string, before: string, keys: string, after: string) =>
    before + keys.split(separator).sort().join(separator) + after;
  return text
    .replace(/(attached keys\(\[)([^\]]*)(\]\))/u, list(" "))
    .replace(/("keys":\[)([^\]]*)(\])/u, list(","))
    .replace(/(?:^"Key" : .*\n)+/mu, (keys) =>
      keys
        .split(/(?<=\n)/u)
        .sort()
        .join(""),
    );
}
