import type { CardCell, CardRow, FailureKind, UntestedReason } from "../../../engine/api/fault-search.ts";
import { lineEn, lineZh } from "../../i18n/lines.ts";
import { defineMessages } from "../../i18n/messages.ts";

/** Which server a "leader crash" hits in this lab. */
export type ServerRole = "leader" | "primary" | "server";

/** @param subject the name of the program, or the time, that the offer chooses */
type Offer = (subject: string) => readonly [title: string, about: string];
type Cause = (system: string) => string;

/** A transaction pooler breaks a sound session lock without any fault, which the row "None" would not explain. */
const isPooled = (run: CardCell["example"]): boolean => run?.diagnosis?.limits.includes("transaction-pooler") === true;

const count = (n: number, noun: string): string => `${n.toLocaleString("en")} ${noun}${n === 1 ? "" : "s"}`;

const EN = {
  title: "Find a failure",
  headlines: {
    running: "Searching for a failure…",
    done: "No run violated a property.",
    violated: "This lock fails. Choose a red cell to see how.",
    onlyPause: "Only a pause gave this lock two holders, and fencing covered it.",
    throws: "A fault makes this program throw, but no property is violated.",
    beyond: "This program has a known bug that the search does not reach.",
    untested: "Nothing can be tested with these settings.",
    cancelled: "The search was cancelled.",
    failed: "The search could not run.",
    empty: "There is nothing to search.",
  },
  causes: {
    none: () => "Contention alone",
    "second-lock": () => "A lock with a similar name",
    pool: () => "A connection pool",
    pair: () => "A pair of faults",
    pause: () => "A client’s pause",
    crash: () => "A client’s crash",
    "endless-pause": () => "A client that never resumes",
    partition: () => "A partition",
    "endless-partition": () => "A client that stays cut off",
    "lost-reply": () => "A lost reply",
    "delayed-request": () => "A slow request",
    failover: (system) => `A failover of ${system}`,
    restart: (system) => `A restart of ${system}`,
    "server-crash": (system) => `The crash of one ${system} server`,
    "clock-jump": () => "A jump of a client’s clock",
    "server-clock": (system) => `A jump of ${system}’s clock`,
  } satisfies Record<string, Cause> as Record<
    | Exclude<CardRow, "leader-crash">
    | "second-lock"
    | "pool"
    | "pair"
    | `endless-${"pause" | "partition"}`
    | "failover"
    | "restart"
    | "server-crash"
    | "server-clock",
    Cause
  >,
  /** By `LabFailure.cause`. `overlap` stands for the other causes of an overlap. */
  effects: {
    overlap: "gives this lock to two clients",
    outlives: "leaves a client working without its lock",
    deleted: "lets one client delete another’s lock",
    "lost-increment": "loses an increment",
    undercount: "loses an increment",
    overcount: "applies an increment twice",
    waits: "leaves a client stuck waiting",
    "shut-out": "leaves the lock taken for good",
    threw: "makes a client throw",
    unlisted: "drops a running service for good",
  } as Readonly<Record<string, string>>,
  overruns: {
    unrenewed: "The work outlasts the lock, which is not renewed.",
    late: "The lock runs out before it is renewed.",
    idle: "The work outlasts the server’s idle timeout.",
  },
  mistakes: (signal: string) => `makes a waiter take ${signal} for its turn`,
  causesEffect: (cause: string, effect: string) => `${cause} ${effect}.`,
  faultName: (kind: CardRow, role: ServerRole): string =>
    ({
      none: "none",
      pause: "client pause",
      crash: "client crash",
      partition: "partition",
      "lost-reply": "lost reply",
      "delayed-request": "delayed request",
      "leader-crash": `${role} crash`,
      "clock-jump": "clock jump",
    })[kind],
  card: "Report card",
  outOf: (violated: number, all: number) => `${violated} of ${all}`,
  breakIt: "kinds of fault break it",
  needsNoFault: "It fails without any fault",
  fault: "Fault",
  property: "Property",
  properties: {
    "stale-write": "Counter stays right",
    overlap: "One holder at a time",
    "no-progress": "Others make progress",
  },
  /** Clauses for the last caption of a story. */
  outcomes: {
    "stale-write": "the counter is wrong",
    overlap: "two clients claim the lock",
    "no-progress": "a client makes no progress",
  },
  verdicts: {
    held: "Held",
    violated: "Violated",
    unavoidable: "Unavoidable",
    "known-bug": "Known bug",
    pending: "Searching",
    "not-tested": "Not tested",
    "does-not-apply": "Does not apply",
  },
  detail: ({ verdict, reason, runs, failures, throws, hangs, example }: CardCell): string => {
    if (verdict === "known-bug") return "beyond the search";
    if (verdict === "held" && (hangs ?? throws)) return count(hangs ?? throws ?? 0, "run");
    if (verdict === "violated")
      return `${failures} of ${count(runs, "run")}${isPooled(example) ? ", behind a pooler" : ""}`;
    if (verdict === "unavoidable") return "with a lease";
    if (reason !== undefined)
      return {
        unfinished: "stopped",
        "not-injected": "no fault",
        "no-counter": "no counter",
        "no-risk": "no rival",
        "fails-anyway": "fails anyway",
        "holder-unknown": "holder unknown",
        "no-lock": "no lock",
        refused: "over a limit",
      }[reason];
    return verdict === "held" ? count(runs, "run") : "";
  },
  heldButHangs: "Held, but the release hangs",
  cutShort: (runs: number) => `${count(runs, "run")} seemed stuck and ended early. No such run counts towards “Held”.`,
  heldButThrows: "Held, but throws",
  colon: ":",
  whyUnavoidable: "any lock with a lease lets a paused holder go on believing that it has the lock.",
  whyUntested: (reason: UntestedReason, property: FailureKind): string => {
    if (reason === "unfinished") return "The search was stopped before these runs.";
    if (reason === "fails-anyway") return "A fault cannot be blamed for what fails without it.";
    if (reason === "holder-unknown")
      return "A paused client overlapped another, and the servers do not show whether it had been granted the lock.";
    if (reason === "refused") return "A client exceeded a limit, or used something that is not supported here.";
    if (reason === "no-lock") return "The program lets a rival in at once, so there is no lock to test.";
    if (reason === "no-counter") return "These clients do not use the shared counter.";
    if (reason === "not-injected") return "No step of the program allows this fault.";
    return {
      overlap: "No rival competed for the lock.",
      "stale-write": "Fewer than two clients tried to increment the counter.",
      "no-progress": "No rival finished after the fault.",
    }[property];
  },
  fencing: "Fencing",
  fencings: { reads: "Fencing: reads and writes", writes: "Fencing: writes only", off: "Fencing: off" },
  noToken: "this lock issues no token, so the counter has nothing to check.",
  needsReads: "without it the counter goes wrong, and it still does if only the writes are fenced.",
  needsFencing: "without it the counter goes wrong.",
  knownAbout: "the search does not reach it.",
  knownCase: (fault: string) => `Watch the case${fault && ` (${fault})`}`,
  errors: "Errors",
  endsWith: (runs: number, errors: string) => `in ${count(runs, "run")} a client ends with an error (${errors}).`,
  gaveUp: "Gave up",
  givesUp: (who: readonly string[]) =>
    `without any fault, ${who.join(" and ")} ${who.length === 1 ? "gives" : "give"} up, and that work is never done.`,
  unfinished: "Unfinished",
  neverEnds: (runs: number) => `in ${count(runs, "run")} a client never ends.`,
  arrangement: "Arrangement",
  byFault: "By fault",
  byLine: "By line",
  driver: "Driver",
  compareWith: "Compare with",
  nothing: "no other lock",
  hasDefaults: "The second lock has its default settings.",
  differences: (cells: number) =>
    cells === 0
      ? "The two cards have the same verdicts."
      : `The cards differ in ${count(cells, "cell")}, which are underlined.`,
  fixes: {
    shorter: (work) => [`Shorten the work to ${work}`, "It then fits into the TTL."],
    longer: (ttl) => [`Raise the TTL to ${ttl}`, "A holder that crashes then blocks the others for that long."],
    fence: () => ["Fence reads and writes", "The counter then refuses a token older than the last reader’s."],
    wait: () => ["Add replicas and WAIT", "The client waits until a replica has its key."],
    synchronous: () => ["Replicate synchronously", "A commit waits until a standby has it."],
    deadline: () => ["Check a local deadline", "The client stops working once its own deadline has passed."],
    tokens: (program) => [`Search ${program}`, "That program issues a fencing token, which the counter then checks."],
    mended: (program) => [`Search ${program}`, "That program mends known flaws of this one."],
    other: (program) => [`Search ${program}`, "A different lock, which a quorum of servers keeps."],
    defaults: (program) => [`Search ${program}`, "With its default settings, three clients compete."],
  } satisfies Record<string, Offer> as Record<
    "shorter" | "longer" | "fence" | "wait" | "synchronous" | "deadline" | "tokens" | "mended" | "other" | "defaults",
    Offer
  >,
  /** What the card of an offered fix says about the selected failure. */
  outlooks: {
    checking: "Checking whether that helps…",
    unchecked: "It is not checked against this failure.",
    removed: "That removes this failure.",
    remains: "This failure remains.",
    unavoidable: "Only the unavoidable overlap remains.",
  },
  alsoFails: (properties: readonly string[]) => `Still violated: ${properties.map((one) => `“${one}”`).join(", ")}.`,
  progressLabel: "Search progress",
  cancel: "Cancel",
  recorded: "recorded",
  confirming: "The dashed verdicts are recorded. The search is confirming them.",
  cancelled: "Cancelled.",
  again: "Start again",
  threw: (detail: string) => `The search stopped with an error: ${detail}`,
  nothingToSearch: "No client of this lab runs a lock program, so there is no line to test. Choose a lock.",
  noWorker: "The search needs Web Workers, which this browser blocks.",
  corner: "The fault is injected as a client reaches…",
  skipped: {
    off: "switched off by the settings",
    "not-reached": "line not reached",
    "no-step": "runs with the previous step",
    fault: "this fault is not tried on this line",
  },
  line: lineEn,
  examples: {
    violated: "Smallest counterexample",
    unavoidable: "An unavoidable overlap",
    throws: "A run that throws",
    held: "One of these runs",
  },
  size: (clients: number, faults: number) => `${count(clients, "client")}, ${count(faults, "fault")}`,
  watch: "Watch it",
  debug: "Step through it",
  share: "Share",
  shareTitle: "Share this run",
  storyLink: "As a story, with captions",
  debuggerLink: "In the debugger, stopped at the fault",
  notOpened: (detail: string) => `This run could not be opened: ${detail}`,
  selectedRun: "Selected run",
  runTitle: (faults: readonly string[]) => faults.join(" and ") || "No fault",
  faultAt: (fault: string, place: string) => `${fault} ${place}`,
  finalCount: (value: number, expected: number) =>
    `Counter at the end: ${value}${value === expected ? "" : `, should be ${expected}`}`,
  searched: "What was searched",
  facts: { runs: "Runs", rivals: "Rivals", setup: "Setup", faults: "Faults", notTried: "Not tried" },
  runsFact: (runs: number, pairs: number) =>
    `${runs.toLocaleString("en")} with at most one fault${pairs > 0 ? `, ${pairs.toLocaleString("en")} with two` : ""}`,
  rivalsFact: (competed: number, runs: number) =>
    `A rival competed in ${competed.toLocaleString("en")} of ${count(runs, "run")}.`,
  setups: {
    probe: "timed arrivals",
    "long-hold": "a long hold with late rivals",
    replicas: "replicas",
    "lagging-replica": "lagging replicas",
    "absent-replica": "replicas that are down",
    "bare-majority": "a bare majority",
    configured: "other server settings",
    queue: "faults in the queue",
    "second-lock": "a second lock",
  },
  changes: {
    counter: "a counter replaces the file",
    clients: "three clients compete",
    again: "each client takes the lock once",
    network: "the network has its default latency and no loss",
    raft: "Raft has its default settings",
  },
  changed: (changes: readonly string[]) => `The search differs from your setup: ${changes.join("; ")}.`,
  setupFact: (clients: number, servers: number, ttl: string | null, others: readonly string[]) =>
    `${count(clients, "client")}, ${count(servers, "server")}${ttl === null ? "" : `, ${ttl} TTL`}${others.length > 0 ? `; also ${others.join(", ")}` : ""}`,
  faultsFact: "They end as a rival acquires, reads, writes or releases, or never.",
  notTriedFact: (hasPairs: boolean) =>
    `${hasPairs ? "Three or more faults" : "Combined faults"}, other seeds, clock drift, disk loss`,
  noDiscovery: "Discovery through Sentinel is not simulated: the client connects straight to the primary.",
  notProof: "“Held” means no violation in these runs. It is not a proof.",
  back: "Back to the sandbox",
  noLock: "These clients take no lock, so they have no report card. Choose a lock in the sandbox.",
  widen: "Widen the search",
  widenAbout: "Also tries pairs of faults.",
};

const ZH: typeof EN = {
  title: "寻找反例",
  headlines: {
    running: "正在寻找反例…",
    done: "没有运行违反这些性质。",
    violated: "这把锁会出错。选一个红色的格子看看原因。",
    onlyPause: "只有停顿造成了两个持有者，而 fencing 挡住了它。",
    throws: "故障会让这个程序抛出异常，但没有性质被违反。",
    beyond: "这个程序有一个已知缺陷，搜索触及不到它。",
    untested: "在这些设置下什么也测不了。",
    cancelled: "搜索已取消。",
    failed: "搜索无法进行。",
    empty: "没有可搜索的内容。",
  },
  causes: {
    none: () => "仅仅是竞争",
    "second-lock": () => "一把名字相近的锁",
    pool: () => "连接池",
    pair: () => "两个故障叠加",
    pause: () => "一次客户端停顿",
    crash: () => "一次客户端宕机",
    "endless-pause": () => "一个不再恢复的客户端",
    partition: () => "一次网络分区",
    "endless-partition": () => "一个一直连不上的客户端",
    "lost-reply": () => "一次响应丢失",
    "delayed-request": () => "一个缓慢的请求",
    failover: (system) => `${system} 的一次故障转移`,
    restart: (system) => `${system} 的一次重启`,
    "server-crash": (system) => `一台 ${system} 服务器宕机`,
    "clock-jump": () => "客户端的一次时钟跳变",
    "server-clock": (system) => `${system} 的一次时钟跳变`,
  },
  effects: {
    overlap: "把这把锁交给两个客户端",
    outlives: "让客户端在失去锁之后继续工作",
    deleted: "让一个客户端删掉别人的锁",
    "lost-increment": "丢失一次自增",
    undercount: "丢失一次自增",
    overcount: "让一次自增生效两次",
    waits: "让客户端一直等不到锁",
    "shut-out": "让锁一直被占着",
    threw: "让客户端抛出异常",
    unlisted: "让运行中的服务从此不在注册表里",
  },
  overruns: {
    unrenewed: "工作比锁的期限更长，而锁没有续约。",
    late: "锁在续约之前就到期了。",
    idle: "工作比服务器的空闲超时更长。",
  },
  mistakes: (signal) => `让等待者把${signal}误当成轮到自己`,
  causesEffect: (cause, effect) => `${cause}就会${effect}。`,
  faultName: (kind, role) =>
    ({
      none: "无故障",
      pause: "客户端停顿",
      crash: "客户端宕机",
      partition: "网络分区",
      "lost-reply": "响应丢失",
      "delayed-request": "请求延迟",
      "leader-crash": `${{ leader: "领导者", primary: "主节点", server: "服务器" }[role]}宕机`,
      "clock-jump": "时钟跳变",
    })[kind],
  card: "成绩单",
  outOf: (violated, all) => `${all} 类故障中有 ${violated} 类`,
  breakIt: "能让它出错",
  needsNoFault: "没有故障也会出错",
  fault: "故障",
  property: "性质",
  properties: { "stale-write": "计数正确", overlap: "只有一个持有者", "no-progress": "其他客户端有进展" },
  outcomes: { "stale-write": "计数出错了", overlap: "两个客户端都声称持有锁", "no-progress": "有客户端没有进展" },
  verdicts: {
    held: "成立",
    violated: "违反",
    unavoidable: "无法避免",
    "known-bug": "已知缺陷",
    pending: "搜索中",
    "not-tested": "未测试",
    "does-not-apply": "不适用",
  },
  detail: ({ verdict, reason, runs, failures, throws, hangs, example }) => {
    if (verdict === "violated" && isPooled(example)) return `${runs} 次中 ${failures} 次，经由连接池`;
    if (verdict === "known-bug") return "搜索触及不到";
    if (verdict === "held" && (hangs ?? throws)) return `${hangs ?? throws} 次`;
    if (verdict === "violated") return `${failures} / ${runs} 次`;
    if (verdict === "unavoidable") return "租约的固有局限";
    if (reason !== undefined)
      return {
        unfinished: "已停止",
        "not-injected": "未能注入",
        "no-counter": "无计数器",
        "no-risk": "没有竞争者",
        "fails-anyway": "本来就出错",
        "holder-unknown": "持有者未知",
        "no-lock": "没有锁",
        refused: "超出限制",
      }[reason];
    return verdict === "held" ? `${runs} 次` : "";
  },
  heldButHangs: "成立，但释放会卡住",
  cutShort: (runs) => `${runs} 次运行看起来卡住了，已提前结束。它们不计入“成立”。`,
  heldButThrows: "成立，但抛异常",
  colon: "：",
  whyUnavoidable: "任何带租约的锁，都会让停顿的持有者继续以为锁在自己手里。",
  whyUntested: (reason, property) => {
    if (reason === "unfinished") return "搜索在这些运行之前就停止了。";
    if (reason === "fails-anyway") return "没有故障也会出错的性质，不能算在故障头上。";
    if (reason === "holder-unknown") return "停顿的客户端与另一个客户端重叠，而服务器看不出它是否获得过锁。";
    if (reason === "refused") return "有客户端超出了限制，或用到了这里不支持的功能。";
    if (reason === "no-lock") return "这个程序会立即放竞争者进入，没有锁可供测试。";
    if (reason === "no-counter") return "这些客户端不使用共享计数器。";
    if (reason === "not-injected") return "程序中没有哪一步能注入这种故障。";
    return {
      overlap: "没有竞争者来抢锁。",
      "stale-write": "尝试自增的客户端不足两个。",
      "no-progress": "故障之后没有竞争者完成工作。",
    }[property];
  },
  fencing: "fencing",
  fencings: { reads: "fencing：读取和写入", writes: "fencing：仅写入", off: "fencing：关" },
  noToken: "这把锁不发放 token，计数器无从检查。",
  needsReads: "不用它，计数会出错；只检查写入，仍然会出错。",
  needsFencing: "不用它，计数会出错。",
  knownAbout: "搜索触及不到它。",
  knownCase: (fault) => `观看案例${fault && `（${fault}）`}`,
  errors: "错误",
  endsWith: (runs, errors) => `${runs} 次运行中有客户端因错误而结束（${errors}）。`,
  gaveUp: "放弃",
  givesUp: (who) => `即使没有故障，${who.join("、")} 也会放弃，相应的工作不会完成。`,
  unfinished: "未结束",
  neverEnds: (runs) => `${runs} 次运行中有客户端一直没有结束。`,
  arrangement: "排列方式",
  byFault: "按故障",
  byLine: "按代码行",
  driver: "驱动程序",
  compareWith: "对比",
  nothing: "不对比",
  hasDefaults: "第二把锁使用它的默认设置。",
  differences: (cells) => (cells === 0 ? "两张成绩单的结论相同。" : `两张成绩单有 ${cells} 格不同，已加下划线。`),
  fixes: {
    shorter: (work) => [`把工作缩短到 ${work}`, "这样它就能在 TTL 之内完成。"],
    longer: (ttl) => [`把 TTL 加长到 ${ttl}`, "持有者宕机时，其他客户端也要等这么久。"],
    fence: () => ["对读取和写入都检查 token", "计数器会拒绝比上一个读取者更旧的 token。"],
    wait: () => ["加上副本和 WAIT", "客户端会等到有副本收到它的键。"],
    synchronous: () => ["改用同步复制", "提交会等到有备库收到它。"],
    deadline: () => ["检查本地期限", "自己的期限一过，客户端就停止工作。"],
    tokens: (program) => [`搜索 ${program}`, "那个程序会发放 fencing token，计数器也会检查它。"],
    mended: (program) => [`搜索 ${program}`, "那个程序修复了这个程序的已知缺陷。"],
    other: (program) => [`搜索 ${program}`, "换一把由多数派服务器保存的锁。"],
    defaults: (program) => [`搜索 ${program}`, "在默认设置下，有三个客户端竞争。"],
  },
  outlooks: {
    checking: "正在检查这样是否有用…",
    unchecked: "没有针对这个失败做过检查。",
    removed: "这样能消除这个失败。",
    remains: "这个失败依然存在。",
    unavoidable: "只剩下无法避免的重叠。",
  },
  alsoFails: (properties) => `仍被违反：${properties.map((one) => `“${one}”`).join("、")}。`,
  progressLabel: "搜索进度",
  cancel: "取消",
  recorded: "已记录",
  confirming: "虚线框中是已记录的结论，搜索正在核实它们。",
  cancelled: "已取消。",
  again: "重新开始",
  threw: (detail) => `搜索因错误而停止：${detail}`,
  nothingToSearch: "这个实验里没有客户端运行锁程序，因此没有可测试的代码行。请选择一把锁。",
  noWorker: "搜索需要 Web Worker，但这个浏览器禁用了它。",
  corner: "客户端执行到这一行时注入故障",
  skipped: {
    off: "已被设置关闭",
    "not-reached": "未执行到这一行",
    "no-step": "随上一步一起执行",
    fault: "这一行不尝试这种故障",
  },
  line: lineZh,
  examples: {
    violated: "最小反例",
    unavoidable: "一次无法避免的重叠",
    throws: "一次抛出异常的运行",
    held: "其中一次运行",
  },
  size: (clients, faults) => `${clients} 个客户端，${faults} 个故障`,
  watch: "观看",
  debug: "单步执行",
  share: "分享",
  shareTitle: "分享这次运行",
  storyLink: "作为带字幕的场景",
  debuggerLink: "在调试器中，停在故障处",
  notOpened: (detail) => `无法打开这次运行：${detail}`,
  selectedRun: "选中的运行",
  runTitle: (faults) => faults.join("；") || "没有故障",
  faultAt: (fault, place) => `${place}：${fault}`,
  finalCount: (value, expected) => `计数器最终为 ${value}${value === expected ? "" : `，本应是 ${expected}`}`,
  searched: "搜索范围",
  facts: { runs: "运行", rivals: "竞争", setup: "设置", faults: "故障", notTried: "未尝试" },
  runsFact: (runs, pairs) => `${runs} 次，每次至多一个故障${pairs > 0 ? `；另有 ${pairs} 次注入两个故障` : ""}`,
  rivalsFact: (competed, runs) => `${runs} 次运行中，${competed} 次有竞争者。`,
  setups: {
    probe: "精确安排的到达时刻",
    "long-hold": "长时间持锁且竞争者晚到",
    replicas: "副本",
    "lagging-replica": "落后的副本",
    "absent-replica": "宕机的副本",
    "bare-majority": "勉强过半的多数派",
    configured: "其他服务器设置",
    queue: "排队时的故障",
    "second-lock": "第二把锁",
  },
  changes: {
    counter: "用计数器代替文件",
    clients: "有三个客户端竞争",
    again: "每个客户端只加锁一次",
    network: "网络使用默认延迟，也不丢包",
    raft: "Raft 使用默认设置",
  },
  changed: (changes) => `搜索与你的设置有所不同：${changes.join("；")}。`,
  setupFact: (clients, servers, ttl, others) =>
    `${clients} 个客户端，${servers} 台服务器${ttl === null ? "" : `，TTL ${ttl}`}${others.length > 0 ? `；另试了${others.join("、")}` : ""}`,
  faultsFact: "在竞争者拿到锁、读取、写入或释放时结束，或者永不结束。",
  notTriedFact: (hasPairs) => `${hasPairs ? "三个及以上的故障" : "组合故障"}、其他种子、时钟漂移、磁盘丢失`,
  noDiscovery: "未模拟通过 Sentinel 发现主节点的过程：客户端直接连接主节点。",
  notProof: "“成立”只表示这些运行中没有违反，并不是证明。",
  back: "返回沙盒",
  noLock: "这些客户端不加锁，所以没有成绩单。请先在沙盒里选一种锁。",
  widen: "扩大搜索",
  widenAbout: "同时尝试成对的故障。",
};

export const SEARCH_MESSAGES = defineMessages({ en: EN, zh: ZH });
export type SearchMessages = typeof EN;
