import { LATENCY_MAX, MEMBERS_MAX, MS } from "../../../../engine/index.ts";
import type { IncidentId } from "../../../../engine/api/staged-incidents.ts";
import { NAME_LENGTH_MAX, SITE_NAME_MAX } from "../../../../engine/api/topology.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { FieldProblem } from "./check.ts";
import { LIST_LENGTH_MAX, type ListProblem } from "./member-list.ts";

/** The wording of each kind of problem. */
type Wording<Problem extends { readonly is: string }> = {
  readonly [Kind in Problem["is"]]: (problem: Problem & { readonly is: Kind }) => string;
};

const wording =
  <Problem extends { readonly is: string }>(byKind: Wording<Problem>) =>
  (problem: Problem): string =>
    byKind[problem.is as Problem["is"]](problem);

const figure = (value: number): string => value.toLocaleString("en");
const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`;

export const DESCRIBE_MESSAGES = defineMessages({
  en: {
    heading: "Describe your cluster",
    presets: "Presets",
    preset: (sites: number): string => ["One site", "Two sites", "Three sites"][sites - 1] ?? "",
    members: "Members",
    memberName: (row: number) => `Name of member ${row}`,
    memberSite: (row: number) => `Site of member ${row}`,
    remove: (row: number) => `Remove member ${row}`,
    add: "Add a member",
    full: `A cluster can have at most ${MEMBERS_MAX} members.`,
    paste: "Paste etcdctl member list (optional)",
    read: (voters: number) => `Read ${counted(voters, "voting member")}, sorted by name, and dropped all addresses.`,
    checkSites: "Check each member’s site.",
    unstarted: (count: number) =>
      count === 1
        ? "1 of them has not started, so it has no name. It counts towards the majority, and runs here."
        : `${count} of them have not started, so they have no names. They count towards the majority, and run here.`,
    learners: (count: number, names: string) =>
      `Left out ${counted(count, "learner")} (${names}), because learners do not vote.`,
    notStarted: "not started",
    undo: "Restore the earlier names",
    listProblem: wording<ListProblem>({
      "too-long": () => `This has more than ${figure(LIST_LENGTH_MAX)} characters. Paste only the member list.`,
      "no-members": () =>
        "No member was found. Paste the output of etcdctl member list in its simple, table or JSON form.",
      "no-voters": () => "This list has only learners. Paste the whole list.",
      "bad-json": () => "This JSON is incomplete, or is not one member list. Copy the whole output again.",
      "cut-off": ({ line }) => `Line ${line} is incomplete. A member has six columns, and the last is true or false.`,
      "too-many": ({ voters }) =>
        `This list has ${voters} voting members, and the limit is ${MEMBERS_MAX}. Remove some.`,
    }),
    sites: "Sites",
    siteName: (site: number) => `Site ${site}`,
    latencies: "One-way latency (ms)",
    within: "Within a site",
    between: (one: string, other: string) => `${one} ↔ ${other}`,
    latencyHelp:
      "Enter half the ping time. Clients A, B and C take the sites in turn. Terminals, the steady writer and members added later are in no site, and are near every member.",
    settings: "Settings",
    heartbeat: "Heartbeat (ms)",
    election: "Election timeout (ms)",
    preVote: "PreVote",
    writer: "Steady writer",
    writerHelp: "A client starts ten puts a second, to show what a fault costs.",
    problem: wording<FieldProblem>({
      "too-long": () => `Use at most ${NAME_LENGTH_MAX} characters.`,
      unprintable: () => "Remove the control characters.",
      repeated: () => "This name is used twice.",
      "short-name": ({ other }) => `${other} is reserved as the id of another member.`,
      "client-name": ({ client }) => `${client} is a client’s name. Choose another.`,
      "long-site": () => `Use at most ${SITE_NAME_MAX} characters.`,
      "no-name": () => "Give this site a name.",
      "no-members": () => "This site has no member. Move one here, or choose fewer sites.",
      latency: () => `Enter a number from 0.001 to ${figure(LATENCY_MAX / MS)}.`,
      "below-within": () => "This cannot be less than the latency within a site.",
      heartbeat: ({ min, max }) => `etcd takes a whole number from ${min} to ${figure(max)}.`,
      election: ({ min, max }) => `etcd takes a whole number from ${figure(min)} (five heartbeats) to ${figure(max)}.`,
      "warm-up": ({ max }) =>
        `A lock’s clients start within 60 s, too soon for the first election. ${max > 0 ? `Use at most ${figure(max)}` : "Lower the latencies"}, or use the etcd page.`,
    }),
    majority: (needed: number, members: number) => `The majority is ${needed} of ${counted(members, "member")}.`,
    canLose: (site: string, left: number) => `Can lose ${site}: ${counted(left, "member")} left`,
    cannotLose: (site: string, left: number) => `Cannot lose ${site}: ${counted(left, "member")} left`,
    tooFar: "A round trip takes more than half the election timeout, so the members may fail to elect a leader.",
    start: "Start this cluster",
    willPlay: (incident: string) => `Incident to play: ${incident}.`,
    play: "Play it on this cluster",
    misfit: (id: IncidentId) =>
      `This cluster cannot have this incident. Give it ${id === "replacement" ? `3 to ${MEMBERS_MAX - 1}` : "at least 3"} members${id === "lost-site" ? " in two or three sites" : ""}.`,
    discard: "Discard changes",
    reset: "Back to the default cluster",
    newRun: "Starting replaces the current run.",
    noServices: "A described cluster has no example services.",
  },
  zh: {
    heading: "描述你的集群",
    presets: "预设",
    preset: (sites) => ["一个站点", "两个站点", "三个站点"][sites - 1] ?? "",
    members: "成员",
    memberName: (row) => `成员 ${row} 的名称`,
    memberSite: (row) => `成员 ${row} 的站点`,
    remove: (row) => `移除成员 ${row}`,
    add: "添加成员",
    full: `一个集群最多有 ${MEMBERS_MAX} 个成员。`,
    paste: "粘贴 etcdctl member list 的输出（可选）",
    read: (voters) => `已读取 ${voters} 个有投票权的成员，按名称排序，并丢弃了所有地址。`,
    checkSites: "请核对每个成员的站点。",
    unstarted: (count) => `其中 ${count} 个尚未启动，所以没有名称；仍计入多数派，并会在这里运行。`,
    learners: (count, names) => `学习者不投票，所以略去了 ${count} 个学习者（${names}）。`,
    notStarted: "未启动",
    undo: "恢复之前的名称",
    listProblem: wording<ListProblem>({
      "too-long": () => `内容超过 ${figure(LIST_LENGTH_MAX)} 个字符。请只粘贴成员列表。`,
      "no-members": () => "没有找到成员。请粘贴 etcdctl member list 的输出，格式可以是 simple、table 或 JSON。",
      "no-voters": () => "这个列表里只有学习者。请粘贴完整的列表。",
      "bad-json": () => "这段 JSON 不完整，或者不是一份成员列表。请重新复制完整的输出。",
      "cut-off": ({ line }) => `第 ${line} 行不完整：每个成员有六列，最后一列是 true 或 false。`,
      "too-many": ({ voters }) => `这个列表有 ${voters} 个有投票权的成员，上限是 ${MEMBERS_MAX} 个。请删去一些。`,
    }),
    sites: "站点",
    siteName: (site) => `站点 ${site}`,
    latencies: "单向延迟（毫秒）",
    within: "站点内部",
    between: (one, other) => `${one} ↔ ${other}`,
    latencyHelp:
      "请填 ping 时间的一半。客户端 A、B、C 依次分到各个站点。终端、持续写入者和之后添加的成员不属于任何站点，离每个成员都很近。",
    settings: "设置",
    heartbeat: "心跳间隔（毫秒）",
    election: "选举超时（毫秒）",
    preVote: "PreVote（预投票）",
    writer: "持续写入者",
    writerHelp: "一个客户端每秒发起十次写入，用来显示故障的代价。",
    problem: wording<FieldProblem>({
      "too-long": () => `最多 ${NAME_LENGTH_MAX} 个字符。`,
      unprintable: () => "请删除控制字符。",
      repeated: () => "这个名称重复了。",
      "short-name": ({ other }) => `${other} 已保留为另一个成员的编号。`,
      "client-name": ({ client }) => `${client} 是客户端的名称，请换一个。`,
      "long-site": () => `最多 ${SITE_NAME_MAX} 个字符。`,
      "no-name": () => "请给这个站点起个名称。",
      "no-members": () => "这个站点没有成员。请移入一个成员，或减少站点。",
      latency: () => `请输入 0.001 到 ${figure(LATENCY_MAX / MS)} 之间的数。`,
      "below-within": () => "不能小于站点内部的延迟。",
      heartbeat: ({ min, max }) => `etcd 只接受 ${min} 到 ${figure(max)} 之间的整数。`,
      election: ({ min, max }) => `etcd 只接受 ${figure(min)}（五个心跳间隔）到 ${figure(max)} 之间的整数。`,
      "warm-up": ({ max }) =>
        `锁的客户端在 60 秒内启动，来不及完成第一次选举。${max > 0 ? `请不要超过 ${figure(max)}` : "请降低延迟"}，或改用 etcd 页面。`,
    }),
    majority: (needed, members) => `多数派是 ${members} 个成员中的 ${needed} 个。`,
    canLose: (site, left) => `可以失去 ${site}：还剩 ${left} 个成员`,
    cannotLose: (site, left) => `不能失去 ${site}：只剩 ${left} 个成员`,
    tooFar: "一次往返超过选举超时的一半，成员可能选不出领导者。",
    start: "启动这个集群",
    willPlay: (incident) => `将要演示的事故：${incident}。`,
    play: "在这个集群上演示",
    misfit: (id) =>
      `这个集群无法演示该事故。它需要${id === "replacement" ? ` 3 到 ${MEMBERS_MAX - 1}` : "至少 3"} 个成员${id === "lost-site" ? "，分布在两个或三个站点" : ""}。`,
    discard: "放弃修改",
    reset: "恢复默认集群",
    newRun: "启动后会替换当前的运行。",
    noServices: "自己描述的集群没有示例服务。",
  },
});
