import type { EN } from "./en.ts";

export const ZH: typeof EN = {
  "lab.system.optimistic": "没有锁：比较并设置",
  "lock.name.optimistic": "乐观写入",
  "lock.hint.optimistic": "比较并交换",
  "lab.system.optimistic.about": "读出版本，未变才写，否则重读。",
  "lock.ordered.optimistic": "没有锁：比较并设置",
  "lock.none.optimistic": "没有锁：谁的版本仍然正确，谁就写入",
  "lab.take.optimistic": "数据在同一个存储里，冲突不多，计算可以重做。谁也不用等，停顿也无害。",
  "lab.duty.optimistic": "每次冲突后重读",
  "labstory.optimistic-lockstep": "十个同时写",
  "labstory.optimistic-lockstep.about": "每次只有一个成功，其余重读：55 次尝试，没有丢失更新。",
  "labstory.optimistic-pause": "没有锁时的停顿",
  "labstory.optimistic-pause.about": "A 带着旧版本醒来：写入被拒，于是重新计算。",
  "labstory.optimistic-lost-reply": "回复丢失：数了两次",
  "labstory.optimistic-lost-reply.about": "版本变了，正是 A 自己写的。A 看不出是谁写的，又加了一次。",
  "lab.note.version-guards": "自读取后没人写过才写：停顿也造成不了损害。",
};
