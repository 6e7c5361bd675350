export const EN = {
  "lab.system.pg-advisory": "PostgreSQL: advisory lock",
  "lock.name.pg-advisory": "Advisory lock",
  "lock.hint.pg-advisory": "session or transaction",
  "lab.system.pg-advisory.about":
    "A lock on a number, held by a session in the server’s memory until it unlocks or ends.",
  "lab.variant.pg-advisory.xact": "pg_advisory_xact_lock",
  "lab.take.pg-advisory":
    "When you already run PostgreSQL, and no row represents the job. Behind a pool, use pg_advisory_xact_lock.",
  "lab.duty.pg-advisory": "stay on one session, and notice when it ends",
  "lock.ordered.pg-advisory": "first come, first served",
  "lab.option.tryLock": "Try, and do not wait",
  "lab.option.tryLock.what": "pg_try_advisory_lock: the client polls and does not join the queue.",
  "lab.compare.pool": "An advisory lock behind a pool",
  "lab.compare.silent-holder": "PostgreSQL: the holder stops responding",
  "lab.note.pg-of-session": "The session holds the lock, not the client. A pool may give that session to others.",
  "lab.note.pg-unlock-unread": "In another session this returns false with a warning, and the lock stays held.",
  "lab.note.pg-of-transaction": "The lock ends with the transaction, and until then no pool reassigns the session.",
  "lab.note.pg-own-session": "If the holder is idle for this long, the server ends its session.",
  "labstory.pg-advisory-queue": "Three wait for an advisory lock",
  "labstory.pg-advisory-queue.about": "Each query is answered when its turn comes. Nobody polls.",
  "labstory.pg-pool-shared": "PgBouncer lends out the lock",
  "labstory.pg-pool-shared.about": "B gets the session that took A’s lock, and a session may lock twice.",
  "labstory.pg-pool-leak": "PgBouncer: unlocked in the wrong session",
  "labstory.pg-pool-leak.about":
    "C is using A’s session at that moment. A’s unlock only raises a warning, the lock stays in the pool, and B waits.",
  "labstory.pg-pool-xact": "pg_advisory_xact_lock through PgBouncer",
  "labstory.pg-pool-xact.about": "A keeps its session until COMMIT. B gets another, and waits.",
  "labstory.pg-pool-session": "PgBouncer in session mode",
  "labstory.pg-pool-session.about": "A crashes. The pool runs DISCARD ALL, and that frees the lock.",
  "labstory.pg-pool-no-reset": "A pool that resets nothing",
  "labstory.pg-pool-no-reset.about":
    "A’s lock outlives A. C gets that session and acquires the lock, while B keeps waiting.",
  "labstory.pg-advisory-cut-off": "The holder’s machine vanishes",
  "labstory.pg-advisory-cut-off.about":
    "The server is not notified. With Linux’s default keep-alives, B will wait for over two hours.",
  "labstory.pg-advisory-keepalives": "Isolated, with short keep-alives",
  "labstory.pg-advisory-keepalives.about":
    "After 8 s of silence the server gives the lock to B. A hears nothing, and keeps working.",
  "labstory.pg-advisory-cut-off-mended": "Isolated, with a local deadline",
  "labstory.pg-advisory-cut-off-mended.about":
    "A’s heartbeat gets no answer, and A stops before the server ends its session.",
  "labstory.pg-advisory-hangs": "Keep-alives miss a holder that hangs",
  "labstory.pg-advisory-hangs.about": "Its kernel answers each one, so the lock stays.",
  "labstory.pg-advisory-pause": "Paused holder: advisory lock",
  "labstory.pg-advisory-pause.about": "idle_session_timeout frees the lock. A resumes and overwrites B’s update.",
  "labstory.pg-advisory-pause-fenced": "Paused holder: advisory lock, fenced",
  "labstory.pg-advisory-pause-fenced.about": "A’s token is lower than B’s, and its late write is refused.",
  "labstory.pg-advisory-holder-dies": "The holder crashes: advisory lock",
  "labstory.pg-advisory-holder-dies.about": "Its connection is reset, and B has the lock at once.",
  "labstory.pg-advisory-failover": "Failover: advisory lock",
  "labstory.pg-advisory-failover.about":
    "No replica knows of the lock, not even a synchronous one. B takes it while A is working.",
  "labstory.pg-advisory-power-cut": "Restart: advisory lock",
  "labstory.pg-advisory-power-cut.about":
    "The lock was only in memory. A is not using its connection, and notices nothing.",
  "labstory.pg-advisory-restart-mended": "Restart, with a heartbeat and a token",
  "labstory.pg-advisory-restart-mended.about":
    "Two clients claim the lock until A’s next heartbeat. Fencing refuses A’s writes in the meantime.",
};
