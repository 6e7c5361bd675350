export const EN = {
  "lab.system.redis-timestamp": "Redis: SETNX with a timestamp",
  "lab.system.redis-timestamp.about": "The value says until when; GETSET takes an expired lock over.",
  "lock.ordered.redis-timestamp": "one key; this program polls",
  "lab.take.redis-timestamp":
    "Not for new code. It trusts every client’s clock, and SET NX PX does the same job without that.",
  "lab.duty.redis-timestamp": "poll, have a right clock, compare before it deletes",
  "lab.variant.redis-timestamp.observer": "observes",
  "lab.variant.redis-timestamp.if-live": "DEL if not expired",
  "lab.compare.late-release": "A late DEL",
  "lab.compare.loser-overwrites": "GETSET by the loser",
  "labstory.listeners-told": "Listeners are told",
  "labstory.listeners-told.about":
    "C polls, and tells whoever listens: acquired, expired, acquired, released. Redis publishes expired and del itself only with notify-keyspace-events, which is off by default.",
  "labstory.holder-dies-redis-timestamp": "The holder dies: Redis timestamp",
  "labstory.holder-dies-redis-timestamp.about": "The value is in the past, and GETSET takes it over.",
  "labstory.late-release-published": "A late DEL (program from an article)",
  "labstory.late-release-published.about": "A deletes the lock that is B’s by now: C takes it.",
  "labstory.late-release-if-live": "DEL if it has not expired",
  "labstory.late-release-if-live.about":
    "The much-copied test is the wrong way round: it is the next owner’s time that has not expired.",
  "labstory.late-release-mended": "A late DEL (corrected program)",
  "labstory.late-release-mended.about":
    "A works past its time, and B takes over. A compares the value before it deletes, so B keeps its lock and C stays out.",
  "labstory.loser-overwrites-published": "GETSET by the loser (program from an article)",
  "labstory.loser-overwrites-published.about":
    "C has lost, and has still moved what the key says. Plain DEL frees it all the same.",
  "labstory.loser-overwrites-mended": "GETSET by the loser (corrected program)",
  "labstory.loser-overwrites-mended.about":
    "B finds another’s value and leaves it: nobody holds until that time is over.",
  "labstory.getset-drops-ttl": "GETSET drops the expiry",
  "labstory.getset-drops-ttl.about":
    "B takes over and dies before its own EXPIRE: the key has no time to live any more.",
  "labstory.slow-client-clock": "A client’s clock is behind",
  "labstory.slow-client-clock.about":
    "A is dead, and B takes over late, by its slow clock. The deadline that B writes is already past for everybody else.",
  "labstory.fast-client-clock": "A client’s clock is ahead",
  "labstory.fast-client-clock.about": "B finds A’s time over too early, and takes the lock.",
  "labstory.holder-ends-redis-timestamp": "The holder ends in order: Redis timestamp",
  "labstory.holder-ends-redis-timestamp.about": "B’s next poll finds the lock free.",
  "lab.note.client-clock": "The value is of the client’s own clock: one that is ahead steals locks.",
  "lab.note.nil-unhandled": "The key may be gone by now; the program expects a number.",
  "lab.note.nil-handled": "The key has gone meanwhile: it tries again at once.",
  "lab.note.getset-moves-expiry": "Who loses here has still overwritten the owner’s time.",
  "lab.note.expire-apart": "A second command: a client that dies before it leaves a key with no expiry.",
  "lab.note.deletes-anothers-lock": "Whoever holds the lock by now, their key is deleted.",
  "lab.note.asks-the-next-owners-time": "The time that it asks for is the next owner’s, which is never over.",
};
