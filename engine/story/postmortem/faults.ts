/** Lists a run's faults and repairs, each with its words. */
import type { Micros } from "../../base/units.ts";
import type { CommandType, ProcessId } from "../../bus/command.ts";
import { type Account, holdAt, leaderAt, nameIn } from "../../trace/account.ts";
import { faultsAt, type ServerFault } from "../../trace/faults.ts";
import type { RunScene } from "../../trace/view.ts";
import { isPartOfSiteEvent } from "../narrator/faults.ts";
import { faultSentence } from "../narrator/incidents.ts";
import { narrate } from "../narrator/narrate.ts";
import { sentences } from "../narrator/narration.ts";
import { PRESENT, sentence } from "../narrator/phrases.ts";
import type { Localized } from "../story.ts";
import { capitalized } from "./phrases.ts";
import type { Subject } from "./subject.ts";

export interface Happening {
  readonly at: Micros;
  readonly title: Localized;
  readonly text?: Localized | undefined;
}

export interface Fault extends Happening {
  readonly kind: FaultKind;
  readonly process: ProcessId | null;
  /** The fault as the subject of a sentence, such as "a crash of the leader". */
  readonly noun: Localized;
}

/** `{}` stands for the process or the site. The third item names several faults of the kind, in English. */
const NOUNS = {
  crash: ["a crash of {}", "{}宕机", "crashes"],
  stop: ["a graceful stop of {}", "{}优雅停止", "graceful stops"],
  panic: ["a panic of {}", "{}异常终止"],
  pause: ["a pause of {}", "{}停顿", "pauses"],
  site: ["the loss of {}", "{}断电"],
  disk: ["a slow disk on {}", "{}的磁盘变慢"],
  wipe: ["a wiped disk on {}", "{}的磁盘被清空"],
  corruption: ["a corrupted file on {}", "{}的文件损坏"],
  retirement: ["the removal of {}", "{}的机器被移走"],
  isolation: ["the isolation of {}", "{}被隔离"],
  partition: ["a partition", "网络分区", "partitions"],
  cut: ["a network cut", "链路中断", "network cuts"],
  "one-way": ["a one-way cut", "单向断网", "one-way cuts"],
  slow: ["a rise in latency", "延迟升高", "rises in latency"],
  lossy: ["message loss", "消息丢失"],
  clock: ["a clock change on {}", "{}的时钟变化"],
  delay: ["a delayed message", "消息被延迟", "delayed messages"],
  drop: ["a lost message", "一条消息丢失", "lost messages"],
  duplicate: ["a duplicated message", "消息重复"],
  membership: ["a membership change", "成员变更", "membership changes"],
  transfer: ["a leadership transfer", "领导权移交", "leadership transfers"],
  election: ["a forced election", "强制选举"],
  expiry: ["a forced lease expiry", "租约被强制过期"],
  rule: ["a disabled rule of Raft", "Raft 的规则被关闭"],
} as const satisfies Record<string, readonly [string, string, string?]>;

export type FaultKind = keyof typeof NOUNS;

const EVENT_KINDS: Readonly<Record<string, FaultKind>> = {
  crashed: "crash",
  panicked: "panic",
  paused: "pause",
  "site-lost": "site",
  "disk-slow": "disk",
  wiped: "wipe",
  corrupted: "corruption",
  retired: "retirement",
  "cut-off": "isolation",
  "outside-isolated": "isolation",
  partitioned: "partition",
  cut: "cut",
  "cut-many": "cut",
  "link-slow": "slow",
  "link-lossy": "lossy",
  clock: "clock",
  "request-delayed": "delay",
  "outside-delayed": "delay",
  "outside-reply-delayed": "delay",
  "reply-lost": "drop",
  "outside-reply-dropped": "drop",
  "conf-switched": "membership",
  "transfer-started": "transfer",
};

/** These commands leave no notable event. */
const COMMAND_KINDS: Readonly<Partial<Record<CommandType, FaultKind>>> = {
  stop: "stop",
  hold: "delay",
  drop: "drop",
  duplicate: "duplicate",
  "time-out": "election",
  "expire-lease": "expiry",
};

const LINK_KINDS: ReadonlySet<FaultKind> = new Set(["cut", "one-way", "slow", "lossy"]);

/** The faults of the links between servers at that time. A crash changes none of them. */
export const linkFaultsAt = (account: Account, at: Micros): ServerFault[] =>
  faultsAt({ ...account, spans: account.spans.filter(({ kind }) => kind === "cut") }, at, account.servers).filter(
    ({ is }) => is !== "disk",
  );

export function standingAt(account: Account, at: Micros): ServerFault[] {
  const ofProcesses = faultsAt(account, at, account.servers).filter(({ is }) =>
    ["site", "down", "paused", "disk"].includes(is),
  );
  return [...ofProcesses, ...linkFaultsAt(account, at)];
}

export function pluralOf(kind: FaultKind): string | undefined {
  const [, , plural]: readonly (string | undefined)[] = NOUNS[kind];
  return plural;
}

/** In order of time. Those of one kind at one instant count as one, except that each process has its own. */
export function faultsOf(subject: Subject): Fault[] {
  const { account, commands, from, to } = subject;
  const ofEvents = account.events.flatMap((event) => {
    const kind = kindOf(event, subject);
    return kind === undefined ? [] : faultOf(account, kind, event.at, event.process, event);
  });
  const ofCommands = commands.flatMap(({ at, command }) => {
    const kind = COMMAND_KINDS[command.type];
    return kind === undefined ? [] : faultOf(account, kind, at, "process" in command ? command.process : null);
  });
  const byKey = new Map<string, Fault>();
  for (const fault of [...ofEvents, ...ofCommands].filter(({ at }) => from <= at && at <= to))
    if (!byKey.has(`${fault.at} ${fault.noun[0]}`)) byKey.set(`${fault.at} ${fault.noun[0]}`, fault);
  return [...byKey.values()].sort((a, b) => a.at - b.at);
}

function kindOf(event: RunScene, subject: Subject): FaultKind | undefined {
  const { what, at, figures } = event;
  const { account } = subject;
  if (isPartOfSiteEvent(event, account) || isPartOfStop(event, subject)) return undefined;
  if (what === "settings-changed") return figures["broken"] ? "rule" : undefined;
  if (what === "network-changed") {
    const worse = account.cost.slowLinks.find(({ from }) => from === at);
    return worse && (worse.isSlow ? "slow" : "lossy");
  }
  const isOneWay = ({ is }: ServerFault): boolean => is === "one-way" || is === "deaf" || is === "unheard";
  return EVENT_KINDS[what] === "cut" && linkFaultsAt(account, at).some(isOneWay) ? "one-way" : EVENT_KINDS[what];
}

/** A member that is told to stop hands over its leadership, and exits. */
function isPartOfStop({ what, at, process, figures }: RunScene, { commands }: Subject): boolean {
  if (what !== "transfer-started" && !(what === "crashed" && figures["isExit"])) return false;
  const last = commands.findLast(
    ({ command, at: given }) => given <= at && "process" in command && command.process === process,
  );
  return last?.command.type === "stop";
}

function faultOf(account: Account, kind: FaultKind, at: Micros, process: ProcessId | null, event?: RunScene): Fault {
  const site = event?.figures["site"];
  const [who, whoZh] = site === undefined ? roleOf(account, process, at - 1) : [String(site), `${site} `];
  const noun: Localized = [NOUNS[kind][0].replace("{}", () => who), NOUNS[kind][1].replace("{}", () => whoZh)];
  const told = event && narrate(event, account);
  const links = LINK_KINDS.has(kind) ? linkFaultsAt(account, at) : [];
  const [first, ...others] = links.map((link) => faultSentence(link, PRESENT, (id) => nameIn(account, id, "title")));
  const words = first
    ? { title: first, text: sentences(...others) }
    : (told ?? untold(kind, noun, nameIn(account, process ?? "", "title")));
  return { at, kind, process, noun, title: words.title, text: words.text };
}

function untold(kind: FaultKind, noun: Localized, name: string): Omit<Happening, "at"> {
  if (kind !== "stop") return { title: sentence(capitalized(noun)) };
  return {
    title: [`${name} is told to stop.`, `${name} 收到停止信号。`],
    text: ["A leader hands over before it exits.", "领导者会先移交，再退出。"],
  };
}

/** A reader knows a process by its role sooner than by its name. */
function roleOf(account: Account, process: ProcessId | null, at: Micros): Localized {
  if (process === null) return ["a client", "客户端"];
  const leader = leaderAt(account, at);
  const primaries = account.spans.filter(({ kind, from }) => kind === "primary" && from === leader?.from);
  if (leader?.process === process && primaries.length <= 1)
    return leader.kind === "leader" ? ["the leader", "领导者"] : ["the primary", "主节点"];
  if (account.subject === "lock" && holdAt(account, at)?.client === process) return ["the lock’s holder", "锁的持有者"];
  const name = nameIn(account, process, "title");
  return [name, `${name} `];
}

const NETWORK_REPAIRED: Localized = ["The network is repaired.", "网络恢复了。"];

export function repairsOf({ account }: Subject, faults: readonly Fault[]): Happening[] {
  const isRepair = (event: RunScene): boolean =>
    event.means === "fault" &&
    !["clock", "settings-changed", "founded"].includes(event.what) &&
    !isPartOfSiteEvent(event, account) &&
    faults.some(({ at }) => at < event.at) &&
    faults.every(({ at }) => at !== event.at);
  return account.events.filter(isRepair).map((event) => {
    const { at, what, process } = event;
    const name = nameIn(account, process ?? "", "title");
    const other: Localized = what === "spawned" ? [`${name} starts.`, `${name} 启动了。`] : NETWORK_REPAIRED;
    const { title = other, text } = narrate(event, account) ?? {};
    return { at, title, text };
  });
}
