/** ZooKeeper's legend, and the panel of one of its servers. */
import { isDown } from "../../../../../engine/index.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { protectedResource } from "../../../picture/scene/resource.ts";
import { ServerMenu } from "../../cluster/member-menu.tsx";
import { DETAIL_MESSAGES } from "../frame/detail-messages.ts";
import type { LegendGroup } from "../legend/legend.tsx";
import { LEGEND_MESSAGES, type LegendLine } from "../legend/messages.ts";
import { type PopupProps, Popups, ServerFacts, type ServerMenuProps } from "../frame/popups.tsx";

const MESSAGES = defineMessages({
  en: {
    clients: "Clients and znodes",
    servers: "Servers and their logs",
    counter: "The lock protects a shared counter outside ZooKeeper. Each holder reads it, and writes it back plus one.",
    padlock: "A padlock on a client’s card is only its belief. The znode in the green frame really holds the lock.",
    queue: "The znode with the lowest number goes first. An arrow is a client’s watch on the znode ahead.",
    session:
      "A znode is deleted when its session ends. A stopwatch on a wire is a ping, which keeps the session alive. Sessions expire at the next tick of 2 s, so one may have more than its timeout left.",
    orphan: "An orphaned znode was left behind by its client. It keeps its place until its session ends.",
    leader:
      "The leader puts writes in order. ZooKeeper elects it with ZAB. Here Raft stands in for ZAB, so the messages and the timing of an election are not ZooKeeper’s.",
    outcome: "An entry with a cross changed nothing. Each client tries to create /locks, which usually exists.",
    index:
      "On a running server, a pale entry exists only in this simulation. The numbers under the logs count entries, and are not zxids.",
    term: "term of the simulation’s Raft",
  },
  zh: {
    clients: "客户端和 znode",
    servers: "服务器和它们的日志",
    counter: "这把锁保护 ZooKeeper 之外的一个共享计数器。每个持有者读出它，加一后写回。",
    padlock: "客户端卡片上的挂锁只表示它自己的看法。绿框里的 znode 才真正持有锁。",
    queue: "序号最小的 znode 排在最前。箭头表示客户端在监听前一个 znode。",
    session:
      "会话结束时，它的 znode 会被删除。连线上的秒表是一次 ping，它让会话保持有效。会话要到下一个 2 秒的 tick 才到期，所以剩余时间可能超过它的超时。",
    orphan: "已遗弃的 znode 是客户端留下的。它会一直占着位置，直到会话结束。",
    leader:
      "领导者决定写入的顺序。ZooKeeper 用 ZAB 选出它。这里用 Raft 代替 ZAB，所以选举的消息和时间都不是 ZooKeeper 的。",
    outcome: "带叉的条目没有改变任何东西。每个客户端都会尝试创建 /locks，而它通常已经存在。",
    index: "运行中的服务器上，浅色的条目只存在于这个模拟里。日志下方的数字是条目的编号，不是 zxid。",
    term: "模拟所用 Raft 的任期",
  },
});

export default function ZooKeeperPopups(props: PopupProps) {
  const messages = useMessages(MESSAGES);
  const { groups, lines } = useMessages(LEGEND_MESSAGES);
  const shared = (...names: LegendLine[]): LegendGroup["lines"] => names.map((name) => [name, lines[name]]);
  const counter = protectedResource(props.scene.view)?.counter ? [["counter", messages.counter] as const] : [];
  const legend: LegendGroup[] = [
    {
      title: messages.clients,
      lines: [
        ...counter,
        ["padlock", messages.padlock],
        ["queue", messages.queue],
        ["lease", messages.session],
        ["orphan", messages.orphan],
        ...shared("wire", "broken"),
      ],
    },
    {
      title: messages.servers,
      lines: [
        ["leader", messages.leader],
        ...shared("heartbeat", "message", "dashed", "commit"),
        ["outcome", messages.outcome],
        ["index", messages.index],
      ],
    },
    { title: groups.time, lines: shared("trail", "holds", "leads", "stale") },
  ];
  return <Popups {...props} legend={legend} ServerMenu={ServerPanel} />;
}

function ServerPanel({ scene, id, ...place }: ServerMenuProps) {
  const {
    view,
    language: { lang },
  } = scene;
  const { lastEntry, committed } = DETAIL_MESSAGES[lang].panel;
  const { lastIndex, commit, term, liveness = "crashed" } = view.members.get(id) ?? {};
  const facts = [
    [lastEntry, lastIndex],
    [committed, isDown(liveness) ? null : commit],
    [MESSAGES[lang].term, term],
  ] as const;
  return <ServerMenu id={id} {...place} about={<ServerFacts {...{ scene, id, facts }} />} />;
}
