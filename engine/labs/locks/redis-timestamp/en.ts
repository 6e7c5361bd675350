export const EN = {
  "lab.system.redis-timestamp": "Redis: SETNX with a timestamp",
  "lock.name.redis-timestamp": "SETNX",
  "lock.hint.redis-timestamp": "expiry timestamp",
  "lab.system.redis-timestamp.about": "The value is the expiry time. GETSET takes over an expired lock.",
  "lock.ordered.redis-timestamp": "one key; this program polls",
  "lab.take.redis-timestamp":
    "Not for new code. It trusts every client’s clock, and SET NX PX does the same job without that.",
  "lab.duty.redis-timestamp": "poll, keep an accurate clock, compare before it deletes",
  "lab.variant.redis-timestamp.observer": "observes",
  "lab.variant.redis-timestamp.if-live": "DEL if not expired",
  "lab.compare.late-release": "A late DEL",
  "lab.compare.loser-overwrites": "GETSET by the loser",
  "labstory.listeners-told": "Notifying listeners",
  "labstory.listeners-told.about":
    "C polls, and notifies its listeners: acquired, expired, acquired, released. Redis itself publishes expired and del only with notify-keyspace-events, which is off by default.",
  "labstory.holder-dies-redis-timestamp": "The holder crashes: Redis timestamp",
  "labstory.holder-dies-redis-timestamp.about": "The timestamp is in the past, so GETSET takes over the lock.",
  "labstory.late-release-published": "A late DEL (program from an article)",
  "labstory.late-release-published.about": "A deletes the lock, which by then is B’s, and C takes it.",
  "labstory.late-release-if-live": "DEL if it has not expired",
  "labstory.late-release-if-live.about":
    "This widely copied check is backwards: the unexpired timestamp that it finds is the next holder’s.",
  "labstory.late-release-mended": "A late DEL (fixed program)",
  "labstory.late-release-mended.about":
    "A works past its expiry, and B takes over. A compares the value before it deletes, so B keeps its lock and C stays out.",
  "labstory.loser-overwrites-published": "GETSET by the loser (program from an article)",
  "labstory.loser-overwrites-published.about":
    "C loses the race, but has still overwritten the timestamp. A plain DEL releases the lock anyway.",
  "labstory.loser-overwrites-mended": "GETSET by the loser (fixed program)",
  "labstory.loser-overwrites-mended.about":
    "B finds another client’s value and leaves it, so the lock is unused until that time passes.",
  "labstory.getset-drops-ttl": "GETSET drops the expiry",
  "labstory.getset-drops-ttl.about": "B takes over and crashes before its own EXPIRE, so the key no longer has a TTL.",
  "labstory.slow-client-clock": "A client’s clock is behind",
  "labstory.slow-client-clock.about":
    "A is dead, and B takes over late, by its slow clock. The deadline that B writes is already past for everybody else.",
  "labstory.fast-client-clock": "A client’s clock is ahead",
  "labstory.fast-client-clock.about": "B considers A’s lock expired too early, and takes it.",
  "labstory.holder-ends-redis-timestamp": "Clean shutdown: Redis timestamp",
  "labstory.holder-ends-redis-timestamp.about": "B’s next poll finds the lock free.",
  "lab.note.client-clock": "The value comes from the client’s clock. A client whose clock is ahead steals locks.",
  "lab.note.nil-unhandled": "The key may be gone by now; the program expects a number.",
  "lab.note.nil-handled": "The key was deleted in the meantime, so the client retries immediately.",
  "lab.note.getset-moves-expiry": "A client that loses here has still overwritten the holder’s expiry.",
  "lab.note.expire-apart": "This is a second command. A client that crashes before it leaves a key with no expiry.",
  "lab.note.deletes-anothers-lock": "This deletes the key even if another client holds the lock by now.",
  "lab.note.asks-the-next-owners-time": "The timestamp that this reads is the next holder’s, which has not expired.",
};
