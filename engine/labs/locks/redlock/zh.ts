import type { EN } from "./en.ts";

export const ZH: typeof EN = {
  "lab.system.redlock": "五台服务器上的 Redlock",
  "lock.name.redlock": "Redlock 算法",
  "lock.hint.redlock": "多数服务器",
  "lab.system.redlock.about":
    "并行询问各独立服务器，在有效时间内取得多数。redlock-py 是逐台询问；node-redlock 的 acquire() 不检查是否还剩有效时间。",
  "lock.ordered.redlock": "没有队列：取得多数服务器",
  "lab.take.redlock":
    "只有 Redis，又要求单台宕机不丢锁。它需要多台独立的服务器和稳定的时钟，而且不提供 fencing token。",
  "lab.duty.redlock": "同时询问所有服务器，计算有效时间，到处释放",
  "lab.compare.majority-forgets": "Redlock：一台服务器忘了",
  "labstory.redlock-majority-forgets-published": "Redlock：三台中有一台忘了",
  "labstory.redlock-majority-forgets-published.about": "A 只拿到五台中的三台，其中一台重启后是空的：B 也拿到三台。",
  "labstory.redlock-majority-forgets-durable": "Redlock：三台中那一台记得",
  "labstory.redlock-majority-forgets-durable.about": "每次写入先落盘再回复：重启后仍有 A 的锁。",
  "labstory.redlock-majority-forgets-late": "Redlock：延迟重启",
  "labstory.redlock-majority-forgets-late.about": "服务器离开得比锁的时间还长：忘掉的已不算数。",
  "labstory.redlock-split": "Redlock：各得五台中的两台",
  "labstory.redlock-split.about": "谁也没有多数：都退还，随机等待后再试。",
  "labstory.redlock-one-forgets": "Redlock：五台中一台遗忘",
  "labstory.redlock-one-forgets.about": "A 拿到了全部五台，其中一台重启后数据丢失。B 只能拿到这一台，锁仍归 A。",
  "labstory.redlock-at-once": "Redlock：同时请求",
  "labstory.redlock-at-once.about": "只有一方能得到三台。另一方在所有服务器上释放，100 到 300 毫秒后重试。",
  "lab.note.short-timeout": "宕机的服务器不能耗掉锁的时间。",
  "lab.note.majority-in-time": "五台中的三台，并且在第一台过期之前。",
  "lab.note.undo-everywhere": "没有回复的也要撤：写入可能已经完成。",
  "lab.note.random-pause": "随机时间，让两个失败者不再相撞。",
  "lab.note.validity-checked": "有效时间必须还有剩余。node-redlock 的 acquire() 不检查这一点。",
};
