/** Chinese annotations shared by several locks' code listings. Each explains a line's bug or fix. */
export const zhLabNotes = {
  "lab.note.watch-from-read": "监听紧接在读到的 revision 之后：不会错过。",
  "lab.note.etcd-timeouts": "调用 10 秒后超时，续约 1 秒后超时。",
  "lab.note.redis-timeouts": "命令 500 毫秒后超时，WAIT 2 秒后超时。",
  "lab.note.pg-timeouts": "查询 3 秒后超时。",
  "lab.note.read-again": "被唤醒不等于队首：先重读，再确认。",
  "lab.note.answer-not-read": "TTL 0 的回复说明租约已失效，却没有人读它。",
  "lab.note.answer-read": "TTL 0 就是丢了锁；否则自己的期限顺延。",
  "lab.note.all-wake": "每次释放都唤醒所有监听者，只有一个成功。",
  "lab.note.own-key-not-read": "等待时租约若已结束，它仍会以为持有。",
  "lab.note.own-key-read": "自己的键还在，说明租约撑过了等待。",
  "lab.note.compare-and-delete": "比较与删除一次完成：只会删自己的。",
  "lab.note.jetcd-on-error": "每次流中断时 jetcd 也会调用它，并继续续约。",
  "lab.note.jetcd-on-completed": "jetcd 用它来通知：租约的时间已到。",
} as const;
