export const EN = {
  "lab.system.redlock": "Redlock over five servers",
  "lab.system.redlock.about":
    "A majority of independent servers, asked in parallel, within the validity time. redlock-py asks in turn; node-redlock’s acquire() does not check that validity is left.",
  "lock.ordered.redlock": "no queue: a majority of the servers",
  "lab.take.redlock":
    "When you have only Redis, and the lock must outlive one server. It needs independent servers and steady clocks, and gives no fencing token.",
  "lab.duty.redlock": "ask all at once, count the validity time, release everywhere",
  "lab.compare.majority-forgets": "Redlock: a server forgets",
  "labstory.redlock-majority-forgets-published": "Redlock: one of three forgets",
  "labstory.redlock-majority-forgets-published.about":
    "A has just three of five, and one of them comes back empty: B gets three as well.",
  "labstory.redlock-majority-forgets-durable": "Redlock: one of three remembers",
  "labstory.redlock-majority-forgets-durable.about":
    "Each write is on the disk before it is answered: what comes back still has A’s lock.",
  "labstory.redlock-majority-forgets-late": "Redlock: back when the lock is over",
  "labstory.redlock-majority-forgets-late.about":
    "The server stays away for longer than the lock lasts: what it forgot counts no more.",
  "labstory.redlock-split": "Redlock: two of five each",
  "labstory.redlock-split.about":
    "Neither has a majority: both give back what they got, and try again at random times.",
  "labstory.redlock-one-forgets": "Redlock: one of five forgets",
  "labstory.redlock-one-forgets.about":
    "A has all five, and one restarts empty. B gets only that one, so A keeps the lock.",
  "labstory.redlock-at-once": "Redlock: both ask at once",
  "labstory.redlock-at-once.about":
    "Only one can get three. The other releases everywhere, and tries again after 100 to 300 ms.",
  "lab.note.short-timeout": "A server that is down must not use up the lock’s time.",
  "lab.note.majority-in-time": "Three of five, and before the first of them can expire.",
  "lab.note.undo-everywhere": "Also where no answer came: the write may have been done.",
  "lab.note.random-pause": "A random time, so that two who failed do not meet again.",
  "lab.note.validity-checked": "Some of it must be left. node-redlock’s acquire() does not check that.",
};
