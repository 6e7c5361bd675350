import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";

type Three = readonly [title: string, text: string, confirm: string];

const EN = {
  yourMachine: "Your machine",
  recorded: "From the recording",
  clock: { real: "real time", still: "time is paused", other: "not real time" },
  point: "Point your etcd client at:",
  orTry: "Or try:",
  gatewayStatus: {
    opening: "Connecting to the gateway …",
    past: "Clients cannot connect while the run is rewound. Press Play to accept them from this point.",
    replaced: "A newer tab is serving the clients. Reload to take over again.",
    ended: "The gateway is not responding. Open the URL that it printed.",
  },
  recordFull: (time: string) => `The recording is full and ends at ${time}. Clients are still served.`,
  inherited: "inherited a fault",
  waiting: "Waiting for your client.",
  nobodyYet: "No client has connected yet.",
  connected: (names: string, count: number) => `${names} ${count === 1 ? "is" : "are"} connected.`,
  allLeft: "No client is connected.",
  holds: (name: string, lock: string) => `${name} has ${lock}.`,
  holdsStuck: (name: string, lock: string) => `${name} has ${lock} without a lease. It never expires.`,
  holdsOn: (name: string) => `No leader. ${name} keeps its lock.`,
  holdsCut: (name: string) => `${name} is isolated. Its lease is running out.`,
  lost: (name: string) => `${name} has lost its lock, but has not released it.`,
  lostTo: (name: string, other: string) => `${other} has the lock. ${name} has not released it.`,
  dropped: (name: string) => `${name} has lost its place in the queue.`,
  card: {
    holds: "Has the lock",
    waits: "Waits for the lock",
    lost: "Its lock is gone",
    dropped: "Dropped from the queue",
  },
  atLeast: (time: string) => `for at least ${time}`,
  uncounted: "no leader to expire its lease",
  stuck: "no lease: it never expires",
  notLetGo: (ending: string) => `${ending}. Not released yet.`,
  inLine: (count: number) => `${count} more waiting`,
  left: "not connected",
  open: (count: number) => (count === 0 ? "connected" : `${count} open ${count === 1 ? "call" : "calls"}`),
  requests: (count: number) => `${count} ${count === 1 ? "request" : "requests"}`,
  cut: "Cut",
  mend: "Heal",
  slow: "Slow",
  quick: "Fast",
  ofLine: (action: string, name: string) => `${action}: ${name}’s connection`,
  panel: "Requests from external clients",
  asked: (name: string) => `Requests from ${name}`,
  more: (count: number) => `${count} more`,
  onRecord: (names: string) => `Everything is recorded. A link replays it without ${names}.`,
  partlyOnRecord: (time: string) =>
    `Requests after ${time} are not recorded. Going back, “Why?” and sharing end there.`,
  close: "Close",
  cancel: "Cancel",
  confirmations: {
    pause: [
      "Pause the cluster?",
      "Your clients keep running. They get no responses, so their calls time out, and they may give up their leases. No lease expires while the cluster is paused.",
      "Pause",
    ] as Three,
    slower: [
      "Slow the cluster down?",
      "Your clients run in real time. Responses and elections take longer, so their calls may time out. Leases last longer than requested.",
      "Slow down",
    ] as Three,
    faster: [
      "Speed the cluster up?",
      "Your clients run in real time. Leases expire before they are renewed, and their locks are lost.",
      "Speed up",
    ] as Three,
    back: [
      "Go back and disconnect clients?",
      "Your clients cannot be rewound, so their connections are closed. When you press Play they can reconnect, and will find the keys and leases of that moment.",
      "Go back",
    ] as Three,
    discard: [
      "Go back, and discard the unrecorded part?",
      "The recording is full. Everything after its end is lost, with the keys and leases written since, and you cannot return to the present. Your clients' connections are closed.",
      "Discard and go back",
    ] as Three,
    leave: [
      "End this run and disconnect clients?",
      "Your clients are disconnected, and all keys and leases are lost.",
      "End the run",
    ] as Three,
  },
};

const ZH: typeof EN = {
  yourMachine: "你的电脑",
  recorded: "来自记录",
  clock: { real: "按真实时间", still: "时间已暂停", other: "未按真实时间" },
  point: "把你的 etcd 客户端指向：",
  orTry: "或者试试：",
  gatewayStatus: {
    opening: "正在连接网关……",
    past: "停在过去时，客户端连不进来。播放后，它们可以从这里接入。",
    replaced: "客户端已由新的标签页接管。刷新即可收回。",
    ended: "网关没有应答。请打开它打印出的地址。",
  },
  recordFull: (time) => `记录已满，到 ${time} 为止。客户端仍可正常使用。`,
  inherited: "沿用了先前进程的故障",
  waiting: "等待你的客户端连接。",
  nobodyYet: "还没有客户端连进来。",
  connected: (names) => `${names} 已连接。`,
  allLeft: "现在没有客户端连着。",
  holds: (name, lock) => `${name} 持有 ${lock}。`,
  holdsStuck: (name, lock) => `${name} 持有 ${lock}，但没有租约，永不过期。`,
  holdsOn: (name) => `没有领导者，${name} 的锁还在。`,
  holdsCut: (name) => `${name} 被隔离，租约正在耗尽。`,
  lost: (name) => `${name} 的锁已失效，它却还没释放。`,
  lostTo: (name, other) => `锁已归 ${other}，${name} 却还没释放。`,
  dropped: (name) => `${name} 失去了队列里的位置。`,
  card: { holds: "持有锁", waits: "正在等锁", lost: "锁已失效", dropped: "排队已失效" },
  atLeast: (time) => `至少还有 ${time}`,
  uncounted: "租约暂时无人计时",
  stuck: "没有租约，永不过期",
  notLetGo: (ending) => `${ending}，它还没释放。`,
  inLine: (count) => `另有 ${count} 个在排队`,
  left: "未连接",
  open: (count) => (count === 0 ? "已连接" : `${count} 个调用进行中`),
  requests: (count) => `${count} 个请求`,
  cut: "切断",
  mend: "接通",
  slow: "拖慢",
  quick: "恢复",
  ofLine: (action, name) => `${action} ${name} 的连接`,
  panel: "外部客户端的请求",
  asked: (name) => `${name} 的请求`,
  more: (count) => `另有 ${count} 个`,
  onRecord: (names) => `这些都已记录。没有 ${names}，链接也能重放。`,
  partlyOnRecord: (time) => `${time} 之后的请求没有记录。回退、“为什么？”和分享都到此为止。`,
  close: "关闭",
  cancel: "取消",
  confirmations: {
    pause: [
      "暂停集群？",
      "你的客户端还会继续运行。它们得不到答复，调用会超时，也可能自行放弃租约。集群暂停期间，租约不会过期。",
      "暂停",
    ],
    slower: [
      "放慢集群？",
      "你的客户端仍按真实时间运行。答复和选举都会变慢，调用可能超时；租约会比申请的更长。",
      "放慢",
    ],
    faster: ["加快集群？", "你的客户端仍按真实时间运行。租约来不及续约就会过期，锁也随之失效。", "加快"],
    back: [
      "回到过去并断开连接？",
      "你的客户端回不到过去，它们的连接会被关闭。继续播放后可以重新连接，看到的是那一刻的键和租约。",
      "回到过去",
    ],
    discard: [
      "回到过去并丢弃未记录的部分？",
      "记录已满。记录结束之后的一切都会丢失，包括此后写入的键和租约，也无法再回到现在。你的客户端会断开连接。",
      "丢弃并回到过去",
    ],
    leave: ["结束这次运行并断开连接？", "你的客户端会断开连接，所有的键和租约都随这次运行消失。", "结束"],
  },
};

export type ExternalStrings = typeof EN;

export const EXTERNAL_MESSAGES = defineMessages({ en: EN, zh: ZH });

export function useExternalStrings(): ExternalStrings {
  return useMessages(EXTERNAL_MESSAGES);
}
