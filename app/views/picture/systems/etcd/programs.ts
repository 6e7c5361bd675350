/** The words for the steps of the programs on etcd. */
import { defineMessages } from "../../../../i18n/messages.ts";
import { type ProgramWords, REQUEST_MESSAGES } from "../../model/next-request.ts";

const MESSAGES = defineMessages({
  en: {
    grant: "get a lease",
    put: "put my key",
    try: "put the key if it is free",
    lock: "call Lock",
    first: "check who is first",
    own: "read my key",
    unlock: "unlock",
    close: "revoke my lease",
    read: "read the value",
    publish: "put a new value",
    swap: "write if unchanged",
    getLease: "read the Lease",
    putLease: "write the Lease",
    exit: "exit",
  },
  zh: {
    grant: "申请租约",
    put: "写入我的键",
    try: "键不存在就写入",
    lock: "调用 Lock",
    first: "查看谁排第一",
    own: "读取我的键",
    unlock: "解锁",
    close: "撤销我的租约",
    read: "读取值",
    publish: "写入新值",
    swap: "未变则写入",
    getLease: "读取 Lease",
    putLease: "写入 Lease",
    exit: "退出",
  },
});

type Phrases = Readonly<Record<string, keyof typeof MESSAGES.en | keyof typeof REQUEST_MESSAGES.en>>;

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
  serve: "work",
  think: "work",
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

export const ETCD_PROGRAMS: ProgramWords = {
  local: Object.keys(LOCAL),
  requestAt(step, { program }, { goal }, lang) {
    const messages = { ...REQUEST_MESSAGES[lang], ...MESSAGES[lang] };
    if (step === null) return program.startsWith("etcd-") && goal === "lock" ? messages.grant : undefined;
    const exceptions = Object.entries(EXCEPTIONS).find(([start]) => program.startsWith(start))?.[1];
    const phrase = { ...REQUESTS, ...LOCAL, ...exceptions }[step];
    return phrase && messages[phrase];
  },
};
