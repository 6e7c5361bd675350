export const EN = {
  "lab.system.redisson": "Redis: Redisson",
  "lock.name.redisson": "Redisson",
  "lock.hint.redisson": "watchdog renewal",
  "lab.system.redisson.about":
    "Java’s RLock. A hash counts its holder’s entries, a watchdog renews it, and waiters are woken by publish/subscribe.",
  "lock.ordered.redisson": "one hash; only the fair lock keeps a queue",
  "lab.duty.redisson": "give no lease time, unlock as often as it locks",
  "lab.take.redisson": "When you have Java and Redis, and a rare double run does no harm.",
  "lab.variant.redisson.watchdog": "lock(), with the watchdog",
  "lab.variant.redisson.lease-time": "lock(leaseTime), no watchdog",
  "lab.variant.redisson.fair": "the fair lock",
  "lab.variant.redisson.fenced": "RFencedLock, with a token",
  "lab.option.redissonServers": "With replicas, it connects by",
  "lab.option.redissonServers.what":
    "Through Sentinel, Redisson waits until a replica has the lock (checkLockSyncedSlaves), if it has counted any replicas. Through a single address it never waits.",
  "lab.option.redissonServers.sentinel": "Sentinel",
  "lab.option.redissonServers.unchecked": "Sentinel, check off",
  "lab.option.redissonServers.single": "one address (useSingleServer)",
  "lab.option.reentry": "Re-entry",
  "lab.option.reentry.none": "locks once",
  "lab.option.reentry.balanced": "locks twice, unlocks twice",
  "lab.option.reentry.forgotten": "locks twice, unlocks once",
  "lab.option.fairLockWaitTimeout": "A silent waiter keeps its place for",
  "lab.compare.redisson-failover": "Redisson and a failover",
  "lab.compare.redisson-waiters": "Waiting for Redisson’s lock",
  "lab.compare.late-unlock": "A late unlock: script or DELEX",
  "labstory.redisson-renews": "Redisson’s watchdog renews",
  "labstory.redisson-renews.about":
    "A works for 40 s with a TTL of 30 s. Its unlock publishes a message, which wakes B.",
  "labstory.redisson-lease-time": "A lease time switches the watchdog off",
  "labstory.redisson-lease-time.about": "A asks for 10 s and works for 14. It learns of B only when unlock() throws.",
  "labstory.late-unlock-delex": "A late unlock by DELEX IFEQ",
  "labstory.late-unlock-delex.about":
    "From Redis 8.4 on, one command compares and deletes. It spares B’s lock, but both have worked at once.",
  "labstory.late-unlock-script": "A late unlock by a script",
  "labstory.late-unlock-script.about": "Older servers need Lua for the same comparison. The outcome is the same.",
  "labstory.holder-dies-redisson": "The holder crashes: Redisson",
  "labstory.holder-dies-redisson.about":
    "The watchdog stops with its process. No message is published, so B retries when the 30 s are over.",
  "labstory.redisson-reenters": "Redisson’s lock is re-entrant",
  "labstory.redisson-reenters.about":
    "The same thread locks twice, and the hash counts to 2. The second unlock frees it.",
  "labstory.redisson-unlock-forgotten": "One unlock too few",
  "labstory.redisson-unlock-forgotten.about":
    "A is done, but its count is 1. The watchdog renews for as long as the process lives.",
  "labstory.redisson-wakes-all": "Redisson wakes every waiting client",
  "labstory.redisson-wakes-all.about":
    "Every waiter receives each unlock, and the quickest wins: six wake-ups for three waiters.",
  "labstory.redisson-fair": "Redisson’s fair lock",
  "labstory.redisson-fair.about": "A list keeps the order, and only the first in it is woken.",
  "labstory.redisson-fair-waiter-dies": "A dead waiter blocks the fair lock",
  "labstory.redisson-fair-waiter-dies.about":
    "The lock is free, but B is first. C waits out A’s 30 s and then B’s grace period: 5 s here, five minutes by default.",
  "labstory.pause-redisson": "Paused holder: Redisson",
  "labstory.pause-redisson.about": "The watchdog pauses with its process. A resumes, and overwrites B’s update.",
  "labstory.pause-redisson-fenced": "Paused holder: RFencedLock",
  "labstory.pause-redisson-fenced.about": "A’s token is lower than B’s, so its late write is refused.",
  "labstory.redisson-failover-single": "A failover behind one address",
  "labstory.redisson-failover-single.about":
    "With useSingleServer, Redisson waits for no replica. The new primary gives A’s lock to B.",
  "labstory.redisson-failover-checked": "A failover, with the replica check",
  "labstory.redisson-failover-checked.about":
    "No replica confirms, so lock() does not return. A gets the lock from the new primary instead.",
  "labstory.redisson-failover-no-replica": "A failover, with no replica to wait for",
  "labstory.redisson-failover-no-replica.about":
    "The replica is down, so Redisson turns its check off, and does not turn it on again. The replica returns and takes over: B gets A’s lock, and the same token.",
  "labstory.power-cut-redisson": "Server restart: Redisson",
  "labstory.power-cut-redisson.about": "The lock was only in memory. The watchdog finds it gone, and does not tell A.",
  "lab.note.redisson-reentry": "The hash counts entries. With one unlock too few, the lock stays.",
  "lab.note.redisson-untold": "Nothing interrupts this thread when the lock is lost.",
  "lab.note.redisson-replicas":
    "It waits for a replica, but not with useSingleServer, nor ever after counting no replicas.",
  "lab.note.redisson-script": "A hash needs a script. DELEX IFEQ and SET IFEQ compare only strings.",
  "lab.note.redisson-lease-time": "With a lease time nothing renews the lock, however long the work takes.",
  "lab.note.redisson-fair": "First come, first served. A dead waiter keeps its place for five minutes by default.",
  "lab.note.redisson-token": "The resource refuses a lower token. A failover can give the same one twice.",
};
