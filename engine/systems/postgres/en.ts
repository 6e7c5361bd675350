/** English of PostgreSQL in the Lab. */
export const enPostgres = {
  "lab.option.pool": "Pool",
  "lab.option.pool.what": "PgBouncer, on each server’s machine.",
  "lab.option.pool.none": "none",
  "lab.option.pool.session": "session mode",
  "lab.option.pool.no-reset": "no reset, as in an application’s own pool",
  "lab.option.pool.transaction": "transaction mode",
  "lab.option.poolSize": "Sessions in the pool",
  "lab.option.synchronous": "Synchronous replication",
  "lab.option.synchronous.what":
    "A commit waits until a replica has it. Needs two servers, and three to go on after a failover.",
  "lab.option.keepalives": "Short keep-alives",
  "lab.option.keepalives.what": "The server drops an unreachable client after 8 s. The Linux default is 2 h 11 min.",
  "lab.option.lockTimeout": "lock_timeout",
  "lab.option.lockTimeout.0": "off",
  "lab.option.statementTimeout": "statement_timeout",
  "lab.option.statementTimeout.0": "off",
  "lab.option.idleTimeout": "Idle in a transaction",
  "lab.option.idleTimeout.what": "idle_in_transaction_session_timeout: then the server ends the session.",
  "lab.option.idleTimeout.0": "off",
  "lab.console.psql":
    "Two sessions of your own, with the SQL that locks need. Other SQL is reported as not supported. \\? shows how to go through the pool.",
  "lock.why.same-session": "The pool had given both clients the same session.",
  "lock.why.session-ended": "The server had closed the holder’s session, and it did not notice.",
  "lock.why.released": "The lock had been released, and its holder did not notice.",
} as const;
