import { roundedSeconds } from "../axis.ts";
import type { COMPARE_EN } from "./en.ts";

export const COMPARE_ZH: typeof COMPARE_EN = {
  about: "同样的故障，各种锁放在同一条时间线上，以及如何选型。",
  pauseAbout: "每一行里，A 都在写入前一步停顿，很久之后才恢复。",
  oneAxis: "每一行是一次独立的运行，共用同一条时间线。",
  fence: (lost, saved, of) =>
    saved === of
      ? "哪种锁都挡不住过期写入，fencing token 可以。"
      : `${of} 种里有 ${lost} 种丢了更新，加上 fencing token 后${saved < lost ? `有 ${saved} 种` : "就"}不丢了。`,
  wrong: (count, of, where, how) =>
    `${of} 种${count === of ? "全部" : `里有 ${count} 种`}出错${where && `（${where}）`}${how && `：${how}`}。`,
  idle: (least, most) => `都安全，但锁会闲置 ${roundedSeconds(least)} 到 ${roundedSeconds(most)} 秒。`,
  wakeUps: (least, most) => `都安全，但唤醒次数从 ${least} 到 ${most.toLocaleString("en")} 不等。`,
  safe: (of) => `${of} 种都安全。`,
  expires: (span) => `${roundedSeconds(span)} 秒过期`,
  idleTimeout: (span) => `空闲超时设为 ${roundedSeconds(span)} 秒`,
  noExpiry: "不会过期",
  synchronous: "同步复制",
  asynchronous: "异步复制",
  durable: "每次写入都落盘",
  volatile: "未开启持久化",
  open: "不检查 token",
  fenced: "检查 token",
  lost: "更新丢失",
  kept: "更新保住",
  servers: "服务器",
  asTable: "以表格查看",
  columns: ["运行", "经过（秒）", "没有存活的持锁者", "消息数", "唤醒次数"],
  faults: "每种故障，每种锁",
  faultsAbout:
    "每一行是一把锁的成绩单：在几百次运行中搜索两个持有者、错误的计数，或者没有进展的客户端。搜索使用默认设置；如果锁有 token，读取和写入都会检查它。每格显示三个结论中最差的一个。“无法避免”指停顿的持有者错过了租约到期。“已知缺陷”需要搜索不会尝试的条件，例如走得太快的时钟，它能破坏任何带租约的锁。“成立”并不是证明。点开一把锁，可以重新搜索并观看故障。",
  noFault: "无故障",
  properties: { "stale-write": "计数错误", overlap: "两个持有者", "no-progress": "没有进展" },
  throws: "程序抛出异常",
  beyond: "搜索触及不到",
  comma: "、",
  lock: "锁",
  which: "如何选择锁",
  whichAbout:
    "先想清楚出现两个持有者的代价。如果只是重复执行业务，手头有什么就用什么；如果会损坏数据，那么无论用哪种锁，存储端都必须检查版本号，或者在读取和写入时都检查 token。",
  duty: "客户端要做到：",
  within: "对比：",
  others: "全部对比",
  play: "点开任意一行，可以亲手运行。",
};
