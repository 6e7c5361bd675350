export const EN = {
  "lab.system.etcd-mutex": "etcd’s own Lock API",
  "lock.name.etcd-mutex": "Lock API",
  "lock.hint.etcd-mutex": "the built-in mutex",
  "lab.system.etcd-mutex.about": "Callers queue by create revision; each watches the key before its own.",
  "lock.ordered.etcd-mutex": "ordered by create revision",
  "lab.take.etcd-mutex":
    "When you run etcd, and the lock must survive a server failure. It is fair, and its revision is a fencing token. Start here.",
  "lab.duty.etcd-mutex":
    "keep the session alive, and stop when a local deadline passes. A holder that is cut off hears too late that its session has ended, which is why its partition and delay cells are red",
  "labstory.holder-dies-mutex": "The holder crashes: Lock API",
  "labstory.holder-dies-mutex.about": "The session’s lease expires, and the next waiter gets the lock.",
  "labstory.mutex-queue": "Five waiters: Lock API",
  "labstory.mutex-queue.about": "They get the lock in create revision order, and each release wakes one waiter.",
  "labstory.two-mutexes": "Two mutexes on one session: etcd",
  "labstory.two-mutexes.about":
    "Both use the same key, so the second is granted immediately. Unlocking it also releases the first, and B gets the lock while A is working.",
  "labstory.expired-waiter-3.4": "A waiter’s lease expires, etcd 3.4.23",
  "labstory.expired-waiter-3.4.about":
    "The waiter gets an OK although its lease has expired, so two clients claim the lock. Fencing refuses its write.",
  "labstory.expired-waiter-3.5": "A waiter’s lease expires, etcd 3.7.4",
  "labstory.expired-waiter-3.5.about":
    "B’s lease expires while it waits. At its turn it is told that its session has expired, and does not take the lock.",
  "labstory.holder-ends-mutex": "Clean shutdown: Lock API",
  "labstory.holder-ends-mutex.about": "The unlock deletes the key that the next waiter watches.",
  "labstory.lost-reply-mutex": "The response is lost: Lock API",
  "labstory.lost-reply-mutex.about":
    "The key is named after the session, so A retries and finds that it already has the lock.",
  "labstory.pause-mutex": "Paused holder: Lock API, fenced",
  "labstory.pause-mutex.about":
    "A’s session expires while it is paused. Its late write has the lower revision, and is refused.",
  "labstory.leader-dies-mutex": "The leader crashes: Lock API",
  "labstory.leader-dies-mutex.about": "The queue is in the store, and the session continues with the next leader.",
  "labstory.lost-heartbeat-mutex": "One heartbeat lost: Lock API",
  "labstory.lost-heartbeat-mutex.about": "A session renews at a third of its TTL, so one lost renewal does no harm.",
  "labstory.clock-jumps-mutex": "The wall clock jumps: Lock API",
  "labstory.clock-jumps-mutex.about": "The clock jumps an hour ahead, and the session survives.",
  "labstory.cut-off-mutex": "Partitioned with the old leader: Lock API",
  "labstory.cut-off-mutex.about": "A stops when its session’s TTL runs out, before B gets the lock.",
  "labstory.waiter-dies-mutex": "A waiter in the middle crashes: Lock API",
  "labstory.waiter-dies-mutex.about": "C is woken, checks for a predecessor, finds A, and keeps waiting.",
  "labstory.fifty-mutex": "Fifty waiters: Lock API",
  "labstory.fifty-mutex.about": "Each watches the key before its own: 49 events.",
  "labstory.found-pause-mutex": "Found by fuzzing: one pause is enough",
  "labstory.found-pause-mutex.about":
    "The shortest failure that random tests found for the Lock API: after one pause, two clients claim the lock. Fencing protects the file.",
  "lab.variant.etcd-mutex.3.4": "as in 3.4",
  "lab.variant.etcd-mutex.3.5": "since 3.5",
};
