/**
 * Somebody at a terminal: asks what its orders say, each at its moment, and keeps in a few words what came of each. For
 * keys put by hand, compactions, and looks at what one server says.
 */
import type { Micros } from "../../../base/units.ts";
import { inOneLine } from "../../../redis/wording.ts";
import type { Answer } from "../../../zookeeper/api.ts";
import type { Family } from "../../config.ts";
import type { RedisAnswer } from "../../drivers/redis.ts";
import {
  anyProgram,
  type AnyProgram,
  type CommonLocals,
  type HandOrder,
  type LockParams,
  NEW_LOCALS,
} from "../../program.ts";
import { orderOf } from "./orders.ts";
import { type Terminal, TERMINALS } from "./terminals.ts";

interface ByHand extends CommonLocals {
  readonly params: LockParams;
  readonly startedAt: Micros;
  readonly done: readonly string[];
  /** Of the store, by the last answer that told one. */
  readonly revision: number;
}

/** Where a request says "the revision that the last answer told". */
export const LAST_REVISION = "last-revision";

function nextOrder({ params, done }: ByHand): HandOrder | null {
  return params.orders?.[done.length] ?? null;
}

function byHand({ id, system: family }: Terminal): AnyProgram {
  return anyProgram<ByHand, object>({
    id,
    threads: { main: "wait" },
    begin: (params, { mono }) => ({ ...NEW_LOCALS, params, startedAt: mono, done: [], revision: 0 }),
    knows: ({ done }) => Object.fromEntries(done.map((came, i) => [String(i + 1), came])),
    steps: {
      wait: {
        act: (l) => ({ do: "sleep", until: l.startedAt + (nextOrder(l)?.at ?? 0) }),
        then: (l) => (nextOrder(l) === null ? { to: null, set: { state: "done" } } : { to: "ask" }),
      },
      ask: {
        act: (l) => {
          const order = nextOrder(l);
          const request = orderOf(family, filled(order?.request ?? {}, l.revision));
          return { do: "call", request, timeout: order?.timeout ?? null };
        },
        then: (l, got) => {
          if (got.type === "error")
            return { to: "wait", set: { done: [...l.done, got.unknown ? "no answer" : got.error] } };
          const body = got.type === "answer" ? got.body : {};
          const came = WORDS[family](body);
          return { to: "wait", set: { done: [...l.done, came], revision: revisionIn(body) ?? l.revision } };
        },
      },
    },
  });
}

function filled(request: object, revision: number): object {
  const fill = (value: unknown): unknown => {
    if (value === LAST_REVISION) return revision;
    if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, fill(inner)]));
  };
  return fill(request) as object;
}

function revisionIn(body: object): number | null {
  if (!("header" in body) || typeof body.header !== "object" || body.header === null) return null;
  return "revision" in body.header ? Number(body.header.revision) : null;
}

/** What came back, as each system's own terminal would have it in a line. */
const WORDS: Readonly<Record<Family, (body: object) => string>> = {
  etcd: ofEtcd,
  redis: (body) => inOneLine((body as RedisAnswer).reply) || '""',
  zookeeper: (body) => ofZooKeeper(body as Answer),
};

function ofZooKeeper(answer: Answer): string {
  if (answer.err !== "OK") return answer.err;
  const { path, data, children, stat } = answer.result;
  if (children !== undefined) return `[${children.join(", ")}]`;
  return path ?? (data === "" ? '""' : data) ?? (stat === undefined ? "OK" : `version ${stat.version}`);
}

function ofEtcd(body: object): string {
  if ("kvs" in body && Array.isArray(body.kvs)) return `${body.kvs.length} ${body.kvs.length === 1 ? "key" : "keys"}`;
  if ("succeeded" in body) return body.succeeded === true ? "succeeded" : "not succeeded";
  if ("key" in body && typeof body.key === "string") return body.key;
  if ("deleted" in body) return `${String(body.deleted)} deleted`;
  if ("ttl" in body) return `TTL ${String(body.ttl)}`;
  return "OK";
}

export const PROGRAMS = TERMINALS.map(byHand);
