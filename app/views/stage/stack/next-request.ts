/** Names a lock client's next request or wait in plain words. It needs no listing, so the first picture can have it. */
import { isDown, type LabClientView, type LabView, type ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { STACK_MESSAGES } from "./messages.ts";

const MESSAGES = defineMessages({
  en: {
    start: "start",
    grant: "get a lease",
    put: "put my key",
    try: "put the key if it is free",
    lock: "call Lock",
    first: "check who is first",
    own: "read my key",
    wait: "wait for a change",
    sleep: "wait a while",
    readCounter: "read the counter",
    work: "do the work",
    writeCounter: "write the counter",
    write: "write the result",
    unlock: "unlock",
    close: "revoke my lease",
    giveUp: "give up",
    read: "read the value",
    publish: "put a new value",
    swap: "write if unchanged",
    getLease: "read the Lease",
    putLease: "write the Lease",
    exit: "exit",
  },
  zh: {
    start: "启动",
    grant: "申请租约",
    put: "写入我的键",
    try: "键不存在就写入",
    lock: "调用 Lock",
    first: "查看谁排第一",
    own: "读取我的键",
    wait: "等待变更",
    sleep: "稍等片刻",
    readCounter: "读取计数器",
    work: "执行业务",
    writeCounter: "写入计数器",
    write: "写入结果",
    unlock: "解锁",
    close: "撤销我的租约",
    giveUp: "放弃",
    read: "读取值",
    publish: "写入新值",
    swap: "未变则写入",
    getLease: "读取 Lease",
    putLease: "写入 Lease",
    exit: "退出",
  },
});

type Program = LabClientView;
type Phrases = Readonly<Record<string, keyof typeof MESSAGES.en>>;

/** The steps of the programs on etcd that send a request or wait, by label. */
const REQUESTS: Phrases = {
  grant: "grant",
  session: "grant",
  put: "put",
  txn: "put",
  campaign: "put",
  lock: "lock",
  read: "first",
  "read-before": "first",
  "read-own": "own",
  "read-token": "own",
  pause: "sleep",
  "counter-read": "readCounter",
  compute: "work",
  work: "work",
  serve: "work",
  think: "work",
  write: "write",
  "give-back": "unlock",
  revoke: "close",
  unlock: "unlock",
  resign: "unlock",
  close: "close",
  leave: "close",
  "compare-and-put": "swap",
  get: "getLease",
  "release-get": "getLease",
  create: "putLease",
  update: "putLease",
  renew: "putLease",
  release: "putLease",
};

/** The steps in between, each with what it leads to. A wait for a watch begins with the read that calls for it. */
const LOCAL: Phrases = {
  begin: "grant",
  watch: "wait",
  await: "wait",
  unwatch: "first",
  "unwatch-first": "work",
  check: "write",
  "stop-heartbeat": "unlock",
  lost: "giveUp",
  "unwatch-lost": "giveUp",
  expired: "giveUp",
  "give-up": "giveUp",
  try: "getLease",
  judge: "putLease",
  lead: "work",
  cancel: "exit",
  stopped: "exit",
};

/** Labels that mean something else in some programs, by the start of the program's id. */
const EXCEPTIONS: Readonly<Record<string, Phrases>> = {
  "etcd-fair-published": { unwatch: "work" },
  "etcd-txn": { txn: "try", unwatch: "try" },
  "etcd-election-observer": { unwatch: "wait" },
  "etcd-uses-follower": { read: "read", unwatch: "read" },
  "etcd-uses-publisher": { put: "publish" },
  optimistic: { read: "read" },
};
const WITH_COUNTER: Phrases = { work: "readCounter", check: "writeCounter", write: "writeCounter" };

/** With a counter, `work` only decides whether another increment follows. */
export function localStepsOf({ clients }: LabView): Record<ProcessId, string[]> {
  return Object.fromEntries(
    clients.map(({ id, usesCounter }) => [id, [...Object.keys(LOCAL), ...(usesCounter ? ["work"] : [])]]),
  );
}

/**
 * Null if the client will do nothing more.
 * @param lineOf for a user's program, the text of a step's line
 */
export function nextRequestOf(
  client: Program,
  lab: Pick<LabView, "goal" | "isEndless">,
  lang: Lang,
  lineOf?: (step: string) => string | undefined,
): string | null {
  const messages = MESSAGES[lang];
  const { threads, program, usesCounter, state } = client;
  const main = threads.find(({ name }) => name === "main");
  if (state === "failed") return null;
  const first = program.startsWith("etcd-") && lab.goal === "lock" ? messages.grant : messages.start;
  if (main === undefined) return first;
  const { step } = main;
  if (step === null) return lab.isEndless ? first : null;
  if (lineOf !== undefined) return lineOf(step) ?? messages.wait;
  const exceptions = Object.entries(EXCEPTIONS).find(([start]) => program.startsWith(start))?.[1];
  const phrase = { ...REQUESTS, ...LOCAL, ...(usesCounter && WITH_COUNTER), ...exceptions }[step];
  return phrase === undefined ? step : messages[phrase];
}

/** What a client's program does. */
export type Doing = { readonly is: "next" | "now"; readonly request: string } | { readonly is: "finished" | "down" };

export function doingOf(...args: Parameters<typeof nextRequestOf>): Doing {
  const [{ threads, liveness }] = args;
  const request = nextRequestOf(...args);
  if (isDown(liveness)) return { is: "down" };
  if (request === null) return { is: "finished" };
  const waits = threads.find(({ name }) => name === "main")?.waits ?? "held";
  return { is: waits === "held" || liveness === "paused" ? "next" : "now", request };
}

export function doingText(doing: Doing, lang: Lang): string {
  const messages = STACK_MESSAGES[lang];
  if ("request" in doing) return messages[doing.is](doing.request);
  return doing.is === "finished" ? messages.finished : "";
}
