export const EN = {
  "lab.system.redlock": "Redlock over five servers",
  "lock.name.redlock": "Redlock",
  "lock.hint.redlock": "majority of servers",
  "lab.system.redlock.about":
    "A majority of independent servers, asked in parallel, within the validity time. redlock-py asks in turn; node-redlock’s acquire() does not check that validity is left.",
  "lock.ordered.redlock": "no queue: a majority of the servers",
  "lab.take.redlock":
    "When you have only Redis, and the lock must survive one server failure. It needs independent servers and steady clocks, and gives no fencing token.",
  "lab.duty.redlock": "ask all at once, count the validity time, release everywhere",
  "lab.compare.majority-forgets": "Redlock: a server restarts empty",
  "labstory.redlock-majority-forgets-published": "Redlock: one of three restarts empty",
  "labstory.redlock-majority-forgets-published.about":
    "A has just three of five servers, and one of them restarts empty. B then gets three as well.",
  "labstory.redlock-majority-forgets-durable": "Redlock: one of three restarts from disk",
  "labstory.redlock-majority-forgets-durable.about":
    "Each write is on disk before it is acknowledged, so the restarted server still has A’s lock.",
  "labstory.redlock-majority-forgets-late": "Redlock: delayed restart",
  "labstory.redlock-majority-forgets-late.about":
    "The server stays down for longer than the lock’s TTL, so the key that it lost no longer matters.",
  "labstory.redlock-split": "Redlock: two of five each",
  "labstory.redlock-split.about": "Neither has a majority. Both release what they got, and retry after random delays.",
  "labstory.redlock-one-forgets": "Redlock: one of five restarts empty",
  "labstory.redlock-one-forgets.about":
    "A has all five, and one restarts empty. B gets only that one, so A keeps the lock.",
  "labstory.redlock-at-once": "Redlock: both ask at once",
  "labstory.redlock-at-once.about":
    "Only one can get three. The other releases everywhere, and tries again after 100 to 300 ms.",
  "lab.note.short-timeout": "A server that is down must not use up the lock’s time.",
  "lab.note.majority-in-time": "Three of five, and before the first of them can expire.",
  "lab.note.undo-everywhere": "Release even where no response came, because the write may have succeeded.",
  "lab.note.random-pause": "A random delay keeps two failed clients from colliding again.",
  "lab.note.validity-checked": "Some validity time must be left. node-redlock’s acquire() does not check that.",
};
