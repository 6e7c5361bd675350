/** The words for each mistake and limit. `engine/guest/mistakes.slow.test.ts` applies each remedy to a sample. */
import type { FailureKind, LimitKind, MistakeKind } from "../../../engine/api/fault-search.ts";
import { lineEn, lineZh } from "../../i18n/lines.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { EN_SESSIONS, ZH_SESSIONS } from "./diagnosis-sessions.ts";

interface Parts {
  readonly who: string;
  readonly other: string;
  readonly ttl: string;
  readonly work: string;
}

interface MistakeWords {
  readonly title: string;
  readonly happens: (parts: Parts) => string;
  readonly remedy: string;
  /** The remedy on a system where it differs. */
  readonly on?: Readonly<Record<string, string>>;
}

interface LimitWords {
  readonly message: (ttl: string, system: string) => string;
  readonly remedy: string;
}

const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? "" : "s"}`;

const EN = {
  title: "Diagnosis",
  counts: (mistakes: number, limits: number) =>
    `${mistakes === 0 ? "No mistake found" : count(mistakes, "mistake")}${limits === 0 ? "" : `, ${count(limits, "limit")}`}`,
  searching: "Looking for mistakes…",
  unfinished: "No verdict: the search is incomplete",
  mistake: "Mistake:",
  line: lineEn,
  guesses: (count: number) => `A drafted driver calls the module, with ${count} ${count === 1 ? "guess" : "guesses"}:`,
  ownDriver: "The driver was edited or confirmed, so it calls the module as written.",
  fix: "Fix:",
  watch: "Watch",
  show: "Show its run",
  noFault: "It takes no fault.",
  limitsTitle: "Limits of every lock of this kind",
  fenced: "Your fencing token kept the counter right. Whatever does not check the token is still exposed.",
  unchecked: (kinds: string) =>
    `The servers do not show who holds this lock, so these mistakes could not be looked for: ${kinds}.`,
  longestWork: (time: string) => `Work of up to ${time} was tried.`,
  damages: {
    overlap: (first, second) => `${second} then gets in while ${first} is still working.`,
    "stale-write": () => "An increment is lost.",
    "no-progress": (who) => `${who} never gets the lock.`,
  } as Readonly<Record<FailureKind, (client: string, other: string) => string>>,
  onPostgres: EN_SESSIONS.reworded as Readonly<Partial<Record<MistakeKind, Partial<MistakeWords>>>>,
  causes: {
    miscount: {
      title: "A write does not add one to the counter",
      happens: ({ who }: Parts) => `${who} writes a value other than the one that it read plus one.`,
      remedy: "Write the value of counter.read() plus one. The search counts the writes to find lost increments.",
    },
    "work-throws": {
      title: "The lock is not released when the work throws",
      happens: ({ who }: Parts) => `${who}’s work throws an exception, and its lock stays taken.`,
      remedy: "Put the section in a try block, and release in its finally block.",
    },
    "same-owner": {
      title: "Two calls of one process have the same owner value",
      happens: ({ who }: Parts) =>
        `If one of ${who}’s calls outlasts its TTL, its release deletes the lock of a later call.`,
      remedy: "Make a new random value in each call.",
    },
    "shared-token": {
      title: "A slow call releases the lock of a later call in its process",
      happens: ({ who }: Parts) =>
        `After ${who}’s key has expired, a second call of ${who} takes the lock. The first call’s release then deletes it.`,
      remedy:
        "Keep each call’s token or lease with that call: return it from acquiring, and pass it to the release. A shared variable, field or map holds only the latest one.",
    },
    "skips-lock": {
      happens: ({ who }: Parts) => `${who} enters without having asked for the lock.`,
      remedy: "Make the branch that skips the lock refuse the caller, or throw.",
    },
    "never-asks": {
      remedy: "Ask the server on every call. That this process holds the lock does not mean that this call does.",
    },
  },
  mistakes: {
    ...EN_SESSIONS.mistakes,
    "deletes-other": {
      title: "The release can delete another client’s lock",
      happens: ({ who, other }) => `${other} has the lock when ${who} deletes the key.`,
      remedy: "Give each holder its own value, and compare and delete in one script.",
      on: { etcd: "Release by revoking your own lease, which deletes only your own key." },
    },
    "overwrites-other": {
      title: "A write can replace another client’s lock",
      happens: ({ who, other }) =>
        `${other} has the lock when ${who} overwrites the key. A check before the write can race with it.`,
      remedy: "Acquire with one SET … NX PX, and change the key later only in a script that compares its value.",
      on: { etcd: "Put the key in a transaction that requires its create revision to be 0." },
    },
    "renews-other": {
      title: "A client can change the expiry of another’s lock",
      happens: ({ who, other }) => `${other} has the lock when ${who} sets the key’s expiry.`,
      remedy: "Compare the key’s value and set its expiry in one script.",
    },
    "no-grant": {
      title: "A client can enter without being granted the lock",
      happens: ({ who }) => `${who} takes an error, a refusal or a missing reply for a grant, and enters its section.`,
      remedy: "Await the request, and enter only if it succeeded. After an error or the last retry, give up.",
    },
    "shared-in-process": {
      title: "Two calls of one process can hold the lock together",
      happens: ({ who }) => `A second call in ${who} enters its section while the first is still working.`,
      remedy: "Give each call its own random value, and do not take a key with the process’s name for a grant.",
    },
    "releases-early": {
      title: "The lock is released before the work ends",
      happens: ({ who }) => `${who} releases its own lock while it is still working.`,
      remedy: "Await the section, and release after it. Inside try … finally, that takes “return await”.",
    },
    "never-expires": {
      title: "The key can be left without an expiry",
      happens: ({ who }) => `${who} leaves a key that never expires.`,
      remedy: "Set the expiry in the command that creates the key: SET … NX PX.",
      on: { etcd: "Attach a lease in the request that creates the key." },
    },
    "renews-forever": {
      title: "The renewal can outlive the work",
      happens: ({ who }) => `${who} is no longer working, but renews the lock for ever.`,
      remedy: "Stop the renewal in a finally block, so that it also ends after an error.",
    },
    "never-released": {
      title: "The lock is never released",
      happens: ({ who }) => `${who} finishes, but never frees its key, so the others have to wait until it expires.`,
      remedy: "Release after the section, with the same key and value that acquired the lock.",
      on: { etcd: "Revoke the lease after the section." },
    },
    "work-outlasts": {
      title: "The work outlasts the lock",
      happens: ({ who, work, ttl }) => `${who} works for ${work}, but its lock has a TTL of ${ttl} and is not renewed.`,
      remedy: "Check the TTL’s unit, and make it longer than the longest work, or renew the lock.",
    },
    "slow-renewal": {
      title: "The renewal does not keep the lock alive",
      happens: ({ who, ttl }) =>
        `${who}’s lock expires during its work, because no renewal extends it within the TTL of ${ttl}.`,
      remedy: "Renew after each third of the TTL, with the same key, value and TTL that acquired the lock.",
    },
    "half-fenced": {
      title: "A request lacks its fencing token",
      happens: ({ who }) => `${who} uses the counter without its token, so a former holder’s write is not refused.`,
      remedy: "Pass the token to every counter.read and counter.write.",
    },
    unexplained: {
      title: "The lock fails in a way that no limit explains",
      happens: () => "",
      remedy:
        "Step through the run. Look for a check and a change in separate requests, or a token that does not grow.",
    },
  } as Readonly<Record<MistakeKind, MistakeWords>>,
  limits: {
    ...EN_SESSIONS.limits,
    "lease-expired": {
      message: (ttl) =>
        `A holder that stalls or is cut off until its TTL of ${ttl} runs out works on without the lock.`,
      remedy: "If that would corrupt data, have the resource check a fencing token.",
    },
    "server-forgot": {
      message: (_, system) => `A ${system} that restarts or fails over can forget the lock.`,
      remedy: "That is acceptable if doing the work twice is only a waste.",
    },
    "server-clock": {
      message: () => "If the server’s clock jumps forward, the key expires early.",
      remedy: "That matters where clocks are stepped instead of slewed, as after a virtual machine is restored.",
    },
    "client-clock": {
      message: () => "The lock relies on the clients’ clocks, so a jump of one can end it early.",
      remedy: "That matters where the clients’ clocks are stepped, or differ by much of the TTL.",
    },
  } as Readonly<Record<LimitKind, LimitWords>>,
};

const ZH: typeof EN = {
  title: "诊断",
  counts: (mistakes, limits) =>
    `${mistakes === 0 ? "未发现错误" : `${mistakes} 个错误`}${limits === 0 ? "" : `，${limits} 项局限`}`,
  searching: "正在查找错误…",
  unfinished: "没有结论：搜索不完整",
  mistake: "错误：",
  line: lineZh,
  guesses: (count) => `自动生成的驱动程序按以下 ${count} 项猜测调用模块：`,
  ownDriver: "驱动程序已被编辑或确认，将按原样调用模块。",
  fix: "修正：",
  watch: "观看",
  show: "显示这次运行",
  noFault: "不需要任何故障。",
  limitsTitle: "这类锁共有的局限",
  fenced: "你的 fencing token 保住了计数器。不检查 token 的资源仍然会受影响。",
  unchecked: (kinds) => `从服务器上看不出谁持有这把锁，所以无法查找这些错误：${kinds}。`,
  longestWork: (time) => `尝试过的最长工作时间是 ${time}。`,
  damages: {
    overlap: (first, second) => `于是 ${first} 还在工作时，${second} 就进来了。`,
    "stale-write": () => "一次自增丢失了。",
    "no-progress": (who) => `${who} 始终拿不到锁。`,
  },
  onPostgres: ZH_SESSIONS.reworded,
  causes: {
    miscount: {
      title: "有一次写入没有给计数器加一",
      happens: ({ who }) => `${who} 写入的不是它读到的值加一。`,
      remedy: "写入 counter.read() 的值加一。搜索靠统计写入次数来发现丢失的自增。",
    },
    "work-throws": {
      title: "业务抛出异常时，锁不会被释放",
      happens: ({ who }) => `${who} 的业务抛出了异常，而它的锁仍被占着。`,
      remedy: "把临界区放进 try 块，在 finally 块里释放锁。",
    },
    "same-owner": {
      title: "同一进程的两次调用使用相同的持有者标识",
      happens: ({ who }) => `如果 ${who} 的某次调用超过了 TTL，它释放时会删掉后一次调用的锁。`,
      remedy: "每次调用都生成新的随机值。",
    },
    "shared-token": {
      title: "慢的调用释放了同一进程中后一次调用的锁",
      happens: ({ who }) => `${who} 的键过期后，${who} 的第二次调用拿到了锁。随后第一次调用释放时把它删掉了。`,
      remedy: "让每次调用自己保管 token 或租约：加锁时返回它，释放时传入它。共用的变量、字段或 Map 只保存最新的那个。",
    },
    "skips-lock": {
      happens: ({ who }) => `${who} 没有申请锁就进入了。`,
      remedy: "让跳过加锁的那个分支拒绝调用方，或者抛出异常。",
    },
    "never-asks": { remedy: "每次调用都要向服务器申请。本进程持有锁，并不等于这次调用持有锁。" },
  },
  mistakes: {
    ...ZH_SESSIONS.mistakes,
    "deletes-other": {
      title: "释放时可能删掉别人的锁",
      happens: ({ who, other }) => `${who} 删除键时，锁属于 ${other}。`,
      remedy: "让每个持有者写入自己独有的值，并在同一个脚本里比较和删除。",
      on: { etcd: "通过撤销自己的租约来释放，这样只会删掉自己的键。" },
    },
    "overwrites-other": {
      title: "一次写入可能覆盖别人的锁",
      happens: ({ who, other }) => `${who} 覆盖键时，锁属于 ${other}。先检查再写入会产生竞争。`,
      remedy: "用一条 SET … NX PX 获取锁；之后只在比较过值的脚本里修改这个键。",
      on: { etcd: "在要求创建 revision 为 0 的事务里写入这个键。" },
    },
    "renews-other": {
      title: "客户端可能改动别人的锁的过期时间",
      happens: ({ who, other }) => `${who} 设置过期时间时，锁属于 ${other}。`,
      remedy: "在同一个脚本里比较键的值并设置过期时间。",
    },
    "no-grant": {
      title: "客户端没有获得锁也可能进入",
      happens: ({ who }) => `${who} 把错误、拒绝或还没收到的响应当成了授予，进入了临界区。`,
      remedy: "await 这个请求，只在成功时进入。出错或重试用尽后就放弃。",
    },
    "shared-in-process": {
      title: "同一个进程里的两次调用可能同时持有锁",
      happens: ({ who }) => `${who} 的第一次调用还在工作，第二次调用就进入了临界区。`,
      remedy: "让每次调用使用自己的随机值，不要把带有本进程名字的键当成授予。",
    },
    "releases-early": {
      title: "工作还没结束就释放了锁",
      happens: ({ who }) => `${who} 还在工作，就释放了自己的锁。`,
      remedy: "先 await 临界区，再释放。在 try … finally 里要写“return await”。",
    },
    "never-expires": {
      title: "键可能没有过期时间",
      happens: ({ who }) => `${who} 留下了一个永不过期的键。`,
      remedy: "在创建键的那条命令里设置过期时间：SET … NX PX。",
      on: { etcd: "在创建键的那个请求里绑定租约。" },
    },
    "renews-forever": {
      title: "工作结束后续约可能还在继续",
      happens: ({ who }) => `${who} 已经不在工作，却一直在续约。`,
      remedy: "在 finally 块里停止续约，让它在出错后也能结束。",
    },
    "never-released": {
      title: "锁从未被释放",
      happens: ({ who }) => `${who} 结束了，却没有释放它的键，其他客户端只能等它过期。`,
      remedy: "在临界区之后，用获取锁时的键和值来释放。",
      on: { etcd: "在临界区之后撤销租约。" },
    },
    "work-outlasts": {
      title: "工作时间超过了锁的有效期",
      happens: ({ who, work, ttl }) => `${who} 工作了 ${work}，而锁的 TTL 是 ${ttl}，也没有续约。`,
      remedy: "检查 TTL 的单位，让它长于最长的工作时间，或者给锁续约。",
    },
    "slow-renewal": {
      title: "续约没能保住锁",
      happens: ({ who, ttl }) => `在 ${ttl}的 TTL 之内没有一次续约生效，${who} 的锁在工作期间过期了。`,
      remedy: "每过 TTL 的三分之一就续约一次，使用获取锁时的键、值和 TTL。",
    },
    "half-fenced": {
      title: "有一个请求没带 fencing token",
      happens: ({ who }) => `${who} 访问计数器时没带 token，所以先前持有者的写入没有被拒绝。`,
      remedy: "把 token 传给每一次 counter.read 和 counter.write。",
    },
    unexplained: {
      title: "锁出现了任何局限都解释不了的失败",
      happens: () => "",
      remedy: "单步查看这次运行。留意分成两个请求的检查和修改，或者不会递增的 token。",
    },
  },
  limits: {
    ...ZH_SESSIONS.limits,
    "lease-expired": {
      message: (ttl) => `持有者停顿或被隔离到 ${ttl}的 TTL 用完后，会在没有锁的情况下继续工作。`,
      remedy: "如果这会损坏数据，就让资源检查 fencing token。",
    },
    "server-forgot": {
      message: (_, system) => `${system} 重启或故障转移后可能忘掉这把锁。`,
      remedy: "如果重复工作只是浪费，这可以接受。",
    },
    "server-clock": {
      message: () => "服务器的时钟向前跳变时，键会提前过期。",
      remedy: "时钟被直接拨动而不是平滑校准时（例如虚拟机恢复之后），这一点才重要。",
    },
    "client-clock": {
      message: () => "这把锁依赖客户端的时钟，时钟跳变可能让它提前结束。",
      remedy: "客户端的时钟被直接拨动，或彼此的偏差接近 TTL 时，这一点才重要。",
    },
  },
};

export const DIAGNOSIS_MESSAGES = defineMessages({ en: EN, zh: ZH });
