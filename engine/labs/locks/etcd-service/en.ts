export const EN = {
  "lab.variant.etcd-mutex.service": "the Lock service",
  "labstory.service-no-lease": "A lock without a lease",
  "labstory.service-no-lease.about":
    "Asked with lease 0, the server grants one of 60 s that nobody renews: the lock goes by itself.",
  "labstory.foreign-key-service": "A foreign key, Lock API",
  "labstory.foreign-key-service.about":
    "A key without a lease is put under the lock’s prefix by hand. etcd’s own Lock service waits behind it for ever.",
  "labstory.service-queue": "Five in the queue of the Lock service",
  "labstory.service-queue.about": "The mutex runs in the servers; each caller waits for one answer.",
  "labstory.service-same-session": "One lease locks twice",
  "labstory.service-same-session.about":
    "The second call returns at once with the same key; one unlock frees it. There is no count.",
  "labstory.service-two-calls": "Two calls on one lease",
  "labstory.service-two-calls.about": "A lease is one owner: both calls are answered when it is granted.",
  "labstory.service-expired-3.4": "The service grants an expired waiter, etcd 3.4.23",
  "labstory.service-expired-3.4.about": "B’s key has been gone since 5 s, and yet B and C are both answered.",
  "labstory.service-expired-3.5": "The service refuses an expired waiter, etcd 3.7.4",
  "labstory.service-expired-3.5.about": "B is answered with an error at its turn: its session is expired.",
  "labstory.cancelled-at-its-turn": "Cancelled at its turn",
  "labstory.cancelled-at-its-turn.about":
    "B gives its call up as it is answered: the service takes the key back, and C holds.",
  "labstory.abandoned-service": "It gave up: the Lock service",
  "labstory.abandoned-service.about":
    "The caller’s time is over; the service takes its key back, and nobody waits for it.",
  "labstory.fifty-cancelled": "Fifty wait, forty-eight give up",
  "labstory.fifty-cancelled.about":
    "All cancelled calls take their keys back: the last one holds at once when A is done.",
  "labstory.cut-off-waiting": "Cut off while it waits",
  "labstory.cut-off-waiting.about": "B’s call ends with B’s own limit; its key stays until its lease is over.",
  "labstory.unlock-again": "Unlock, asked twice",
  "labstory.unlock-again.about":
    "Its answer was lost; asked again later, it deletes the newer lock of the same session.",
};
