/** `etcdctl put`, `get`, `del` and `compaction`. `txn` reuses the request builders of the first three. */
import { type Bytes, FROM_KEY, fromText, prefixEnd } from "../../api/bytes.ts";
import type { LeaseId } from "../../api/ids.ts";
import { DeleteRangeRequest, PutRequest, RangeRequest, type RangeResponse } from "../../api/messages.ts";
import { create } from "../../api/proto.ts";
import { command, type Ctl, EXIT } from "../ctl.ts";
import { quote } from "../../go/quote.ts";
import { parseInt64, toSafeNumber } from "../../go/strconv.ts";
import { unary } from "./unary.ts";
import { SECOND } from "../../../../../base/units.ts";
import type { ResponseOf } from "../../api/methods.ts";

const PUT_ARGS_ERROR = "put command needs 1 argument and input from stdin or 2 arguments";
const TOO_MANY = "too many arguments, only accept one argument when `--prefix` or `--from-key` is set";
const EITHER = "`--prefix` and `--from-key` cannot be set at the same time, choose one";

/** Whether `put` takes its value from standard input. */
const wantsInput = (ctl: Ctl) => ctl.words.length === 1 && !ctl.bool("ignore-value");

/** @param input the contents of standard input, used if the value is not an argument */
export function putRequest(ctl: Ctl, input: Bytes): PutRequest {
  if (ctl.words.length === 0) return ctl.fail(EXIT.badArgs, PUT_ARGS_ERROR);
  const ignoreValue = ctl.bool("ignore-value");
  if (ignoreValue && ctl.words.length > 1)
    return ctl.fail(EXIT.badArgs, "put command needs only 1 argument when 'ignore-value' is set");
  if (wantsInput(ctl) && input === "") return ctl.fail(EXIT.badArgs, PUT_ARGS_ERROR);
  const lease = parseInt64(ctl.text("lease"), 16);
  if (!lease.ok) return ctl.fail(EXIT.badArgs, `bad lease ID (${lease.error}), expecting ID in Hex`);
  return create(PutRequest, {
    key: ctl.bytes(0),
    value: ignoreValue ? "" : wantsInput(ctl) ? input : ctl.bytes(1),
    lease: lease.value as LeaseId,
    prevKv: ctl.bool("prev-kv"),
    ignoreValue,
    ignoreLease: ctl.bool("ignore-lease"),
  });
}

/** The key range given by the arguments and flags. With `--prefix` or `--from-key`, an empty key means all keys. */
function span(ctl: Ctl): { readonly key: Bytes; readonly rangeEnd: Bytes } {
  const key = ctl.bytes(0);
  const [prefix, fromKey] = [ctl.bool("prefix"), ctl.bool("from-key")];
  if (prefix || fromKey) {
    if (key === "") return { key: "\0", rangeEnd: FROM_KEY };
    return { key, rangeEnd: prefix ? prefixEnd(key) : FROM_KEY };
  }
  return { key, rangeEnd: ctl.bytes(1) };
}

const TARGETS = { CREATE: "CREATE", KEY: "KEY", MODIFY: "MOD", VALUE: "VALUE", VERSION: "VERSION", "": "KEY" } as const;
const ORDERS = { ASCEND: "ASCEND", DESCEND: "DESCEND", "": "NONE" } as const;
const lookUp = <T extends object>(table: T, word: string): T[keyof T] | null =>
  Object.hasOwn(table, word.toUpperCase()) ? table[word.toUpperCase() as keyof T] : null;

export function getRequest(ctl: Ctl): RangeRequest {
  if (ctl.words.length === 0)
    return ctl.fail(EXIT.badArgs, "get command needs one argument as key and an optional argument as range_end");
  const [prefix, fromKey] = [ctl.bool("prefix"), ctl.bool("from-key")];
  if (prefix && fromKey) return ctl.fail(EXIT.badArgs, EITHER);
  if (ctl.bool("keys-only") && ctl.bool("count-only"))
    return ctl.fail(EXIT.badArgs, "`--keys-only` and `--count-only` cannot be set at the same time, choose one");
  const consistency = ctl.text("consistency");
  if (consistency !== "s" && consistency !== "l")
    return ctl.fail(EXIT.badFeature, `unknown consistency flag ${quote(consistency)}`);
  if (ctl.words.length > 1 && (prefix || fromKey)) return ctl.fail(EXIT.badArgs, TOO_MANY);
  const order = lookUp(ORDERS, ctl.text("order"));
  if (order === null) return ctl.fail(EXIT.badFeature, `bad sort order ${ctl.text("order")}`);
  const sortTarget = lookUp(TARGETS, ctl.text("sort-by"));
  if (sortTarget === null) return ctl.fail(EXIT.badFeature, `bad sort target ${ctl.text("sort-by")}`);
  const [minCreateRevision, maxCreateRevision] = bounds(ctl, "Create");
  const [minModRevision, maxModRevision] = bounds(ctl, "Mod");
  return create(RangeRequest, {
    ...span(ctl),
    limit: ctl.number("limit"),
    revision: Math.max(0, ctl.number("rev")),
    // Keys are already in ascending order, and clientv3 omits the sort so that the server can apply the limit early.
    sortOrder: sortTarget === "KEY" && order === "ASCEND" ? "NONE" : order,
    sortTarget,
    serializable: consistency === "s",
    keysOnly: ctl.bool("keys-only"),
    countOnly: ctl.bool("count-only"),
    minCreateRevision,
    maxCreateRevision,
    minModRevision,
    maxModRevision,
  });
}

/** The minimum and maximum revision filters; 0 means no limit. */
function bounds(ctl: Ctl, of: "Create" | "Mod"): readonly [number, number] {
  const bound = (end: string) => Math.max(0, ctl.number(`${end}-${of.toLowerCase()}-rev`));
  const [min, max] = [bound("min"), bound("max")];
  if (max > 0 && min > max) ctl.fail(EXIT.badFeature, `getMin${of}Rev(=${min}) > getMax${of}Rev(=${max})`);
  return [min, max];
}

/** Like `delRequest`, but warns about a range and waits so that the user can interrupt. */
export function warnedDelRequest(ctl: Ctl): DeleteRangeRequest {
  const request = delRequest(ctl);
  if (!ctl.rules.rangeDeleteWarns || ctl.words.length < 2 || ctl.bool("range")) return request;
  const advice =
    "Please interrupt the command within next 2 seconds to cancel. You can provide `--range` flag to avoid the delay.";
  ctl.printError(fromText(`Warning: Keys between ${ctl.words.map(quote).join(" and ")} will be deleted. ${advice}\n`));
  ctl.sleep(2 * SECOND);
  return request;
}

function delRequest(ctl: Ctl): DeleteRangeRequest {
  if (ctl.words.length === 0 || ctl.words.length > 2)
    return ctl.fail(EXIT.badArgs, "del command needs one argument as key and an optional argument as range_end");
  const [prefix, fromKey] = [ctl.bool("prefix"), ctl.bool("from-key")];
  if (prefix && fromKey) return ctl.fail(EXIT.badArgs, EITHER);
  if (ctl.words.length > 1 && (prefix || fromKey)) return ctl.fail(EXIT.badArgs, TOO_MANY);
  return create(DeleteRangeRequest, { ...span(ctl), prevKv: ctl.bool("prev-kv") });
}

export const put = unary({
  method: "KV/Put",
  limited: true,
  ready: (ctl) => !wantsInput(ctl) || ctl.stdin.ended,
  body: (ctl) => putRequest(ctl, wantsInput(ctl) ? ctl.stdin.peek() : ""),
  show: (ctl, response) => ctl.show({ type: "put", response }),
});

/** The state is the RangeStream chunks received so far. The last chunk has the header and the count. */
export const get = command<readonly RangeResponse[]>({
  needs: "client",
  check: (ctl) => void getRequest(ctl),
  start: (ctl) => {
    const { client } = ctl;
    const deadline = ctl.deadline();
    if (ctl.bool("stream"))
      client.send(client.open("KV/RangeStream", { timeout: deadline - client.now }), getRequest(ctl));
    else ctl.call("KV/Range", getRequest(ctl), { deadline });
    return [];
  },
  on: (ctl, parts, outcome) => {
    if (outcome.type === "answer") return printRangeAndExit(ctl, outcome.body as RangeResponse);
    if (outcome.type === "message") {
      const { rangeResponse } = outcome.body as ResponseOf<"KV/RangeStream">;
      return rangeResponse === null ? parts : [...parts, rangeResponse];
    }
    if (outcome.type !== "failed" && outcome.type !== "ended") return parts;
    if (outcome.error !== null) return ctl.fail(EXIT.error, outcome.error);
    return printRangeAndExit(ctl, { ...(parts.at(-1) as RangeResponse), kvs: parts.flatMap(({ kvs }) => kvs) });
  },
});

function printRangeAndExit(ctl: Ctl, response: RangeResponse): never {
  if (ctl.bool("count-only") && ctl.format !== "fields")
    return ctl.fail(EXIT.badArgs, "--count-only is only for `--write-out=fields`");
  ctl.valueOnly = ctl.bool("print-value-only");
  if (ctl.valueOnly && ctl.format !== "simple")
    return ctl.fail(EXIT.badArgs, "print-value-only is only for `--write-out=simple`");
  ctl.show({ type: "get", response });
  return ctl.exit();
}

export const del = unary({
  method: "KV/DeleteRange",
  limited: true,
  early: warnedDelRequest,
  body: delRequest,
  show: (ctl, response) => ctl.show({ type: "del", response }),
});

function compactionRevision(ctl: Ctl): number {
  if (ctl.words.length !== 1) return ctl.fail(EXIT.badArgs, "compaction command needs 1 argument");
  const revision = parseInt64(ctl.words[0] as string, 10);
  return revision.ok ? toSafeNumber(revision.value) : ctl.fail(EXIT.error, revision.error);
}

export const compaction = unary({
  method: "KV/Compact",
  limited: true,
  body: (ctl) => ({ revision: compactionRevision(ctl), physical: ctl.bool("physical") }),
  show: (ctl) => ctl.print(fromText(`compacted revision ${compactionRevision(ctl)}\n`)),
});
