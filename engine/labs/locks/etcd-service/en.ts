export const EN = {
  "lab.variant.etcd-mutex.service": "the Lock service",
  "labstory.service-no-lease": "A lock without a lease",
  "labstory.service-no-lease.about":
    "With lease 0, the server grants a 60 s lease that no client renews, so the lock expires by itself.",
  "labstory.foreign-key-service": "A stray key: Lock API",
  "labstory.foreign-key-service.about":
    "A key without a lease is put under the lock’s prefix manually. etcd’s own Lock service waits behind it forever.",
  "labstory.service-queue": "Five waiters: Lock service",
  "labstory.service-queue.about": "The mutex runs on the servers, and each caller waits for one response.",
  "labstory.service-same-session": "One lease locks twice",
  "labstory.service-same-session.about":
    "The second call returns immediately with the same key, and one unlock releases it. There is no re-entry count.",
  "labstory.service-two-calls": "Two calls on one lease",
  "labstory.service-two-calls.about": "One lease is one holder, so both calls return when the lock is granted.",
  "labstory.service-expired-3.4": "The service grants an expired waiter, etcd 3.4.23",
  "labstory.service-expired-3.4.about": "B’s key was deleted at 5 s, yet both B and C are granted the lock.",
  "labstory.service-expired-3.5": "The service refuses an expired waiter, etcd 3.7.4",
  "labstory.service-expired-3.5.about": "At its turn B gets an error, because its session has expired.",
  "labstory.cancelled-at-its-turn": "A call is cancelled as it is granted",
  "labstory.cancelled-at-its-turn.about":
    "B cancels its call just as it is granted. The service deletes the key, and C gets the lock.",
  "labstory.abandoned-service": "A waiter gives up: Lock service",
  "labstory.abandoned-service.about":
    "The call times out, and the service deletes its key, so it blocks no other client.",
  "labstory.fifty-cancelled": "Fifty wait, forty-eight give up",
  "labstory.fifty-cancelled.about":
    "Each cancelled call’s key is deleted, so the last waiter gets the lock as soon as A is done.",
  "labstory.cut-off-waiting": "Isolated while waiting",
  "labstory.cut-off-waiting.about": "B’s call ends at B’s own timeout. Its key stays until its lease expires.",
  "labstory.unlock-again": "A retried unlock",
  "labstory.unlock-again.about":
    "The first response is lost. The later retry deletes a newer lock of the same session.",
};
