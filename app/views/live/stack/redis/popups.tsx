/** Redis's legend, and the panel of a server or of the sentinel. */
import { SECOND } from "../../../../../engine/index.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { protectedResource } from "../../../picture/scene/resource.ts";
import { allWrites, deadlineIn, redisOf, replicasAwaited, writesOn } from "../../../picture/systems/redis/facts.ts";
import { cellContent } from "../../../picture/systems/redis/lanes.ts";
import { REDIS_MESSAGES } from "../../../picture/systems/redis/messages.ts";
import { ServerMenu } from "../../cluster/member-menu.tsx";
import type { LegendGroup } from "../legend/legend.tsx";
import { LEGEND_MESSAGES } from "../legend/messages.ts";
import { type PopupProps, Popups, ServerFacts, type ServerMenuProps } from "../frame/popups.tsx";

const MESSAGES = defineMessages({
  en: {
    servers: "Servers and their writes",
    counter: "The lock protects a shared counter outside Redis. Each holder reads it, and writes it back plus one.",
    ttl: "The key’s value is its holder’s random token. The primary deletes the key when its TTL runs out.",
    timestamp:
      "The key’s value is a deadline. A waiter takes over once its own clock is past it. Both are shown in seconds since the clients started.",
    wire: "A wire is a client’s connection. Only a primary takes writes, so after an error the client tries the next server.",
    leader: "The primary runs each command, and answers without waiting for a replica.",
    leaderWithWait:
      "The primary runs each command, and answers at once. WAIT then blocks until enough replicas have the key.",
    dashed: "A dashed write is on one server only. A poll changes nothing, so it has no cell.",
    colour: "The writes change colour whenever a server starts to act as the primary.",
    leads: "The lower band shows which server was the primary.",
    stale:
      "A pink band is a former holder that has not noticed. A band of two colours marks two holders, or two primaries.",
    lastWrite: "last write",
    watches: "the primary that it watches",
  },
  zh: {
    servers: "服务器和它们的写入",
    counter: "这把锁保护 Redis 之外的一个共享计数器。每个持有者读出它，加一后写回。",
    ttl: "键的值是持有者的随机 token。TTL 一到，主节点就删除这个键。",
    timestamp: "键的值是一个截止时间。等待者自己的时钟超过它之后就会接手。两者都以客户端启动后的秒数显示。",
    wire: "连线是客户端的连接。只有主节点接受写入，所以出错后客户端会尝试下一台服务器。",
    leader: "主节点执行每条命令，不等副本就答复。",
    leaderWithWait: "主节点执行每条命令并立即答复。随后 WAIT 会阻塞，直到足够多的副本收到键。",
    dashed: "虚线的写入只在一台服务器上。轮询不改变任何东西，所以没有格子。",
    colour: "每当一台服务器开始充当主节点，写入就换一种颜色。",
    leads: "下一条色带表示哪台服务器是主节点。",
    stale: "粉色的色带是还没察觉的前持有者。双色的色带表示同时有两个持有者或两个主节点。",
    lastWrite: "最后的写入",
    watches: "它认定的主节点",
  },
});

export default function RedisPopups(props: PopupProps) {
  const messages = useMessages(MESSAGES);
  const { groups, lines } = useMessages(LEGEND_MESSAGES);
  const { view } = props.scene;
  const hasTimestamps = allWrites(view).some(({ value }) => deadlineIn(value) !== null);
  const counter = protectedResource(view)?.counter ? [["counter", messages.counter] as const] : [];
  const legend: LegendGroup[] = [
    {
      title: groups.clients,
      lines: [
        ...counter,
        ["padlock", lines.padlock],
        ["lease", hasTimestamps ? messages.timestamp : messages.ttl],
        ["deleted", lines.deleted],
        ["wire", messages.wire],
        ["broken", lines.broken],
      ],
    },
    {
      title: messages.servers,
      lines: [
        ["leader", replicasAwaited(view) > 0 ? messages.leaderWithWait : messages.leader],
        ["dashed", messages.dashed],
        ["colour", messages.colour],
        ["message", lines.message],
      ],
    },
    {
      title: groups.time,
      lines: [
        ["trail", lines.trail],
        ["holds", lines.holds],
        ["leads", messages.leads],
        ["stale", messages.stale],
      ],
    },
  ];
  return <Popups {...props} legend={legend} ServerMenu={ServerPanel} />;
}

function ServerPanel({ scene, id, ...place }: ServerMenuProps) {
  const { view, language } = scene;
  const messages = MESSAGES[language.lang];
  const sentinel = redisOf(view).monitors.get(id);
  const last = writesOn(view, id).at(-1);
  const cell = last && cellContent(view, last, language);
  const about = sentinel ? (
    <ServerFacts
      {...{ scene, id }}
      facts={[[messages.watches, sentinel.primary ?? view.memberIds[0]]]}
      remark={REDIS_MESSAGES[language.lang].sentinel(sentinel.waits / SECOND)[0]}
    />
  ) : (
    <ServerFacts {...{ scene, id }} facts={[[messages.lastWrite, cell && `${cell.verb[0]} ${cell.name}`]]} />
  );
  return <ServerMenu id={id} {...place} about={about} />;
}
