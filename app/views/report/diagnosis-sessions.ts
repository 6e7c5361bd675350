/** The words for the mistakes and limits that only PostgreSQL's advisory locks have. */

interface Parts {
  readonly who: string;
}

export const EN_SESSIONS = {
  mistakes: {
    "other-connection": {
      title: "The lock is taken and released on different connections",
      happens: ({ who }: Parts) => `${who} releases on a connection that does not hold the lock, which frees nothing.`,
      remedy: "Take one client with pool.connect(), and lock and unlock on it. pool.query() may use any connection.",
    },
    "connection-closes": {
      title: "The lock’s connection closes while the work goes on",
      happens: ({ who }: Parts) => `${who}’s connection closes before its work ends, and that frees the lock.`,
      remedy:
        "Keep one client until the awaited section ends, and keep the server’s timeouts above the work. A pool closes idle connections, so use pool.connect() instead of pool.query().",
    },
    "transaction-ends": {
      title: "The lock’s transaction ends while the work goes on",
      happens: ({ who }: Parts) => `${who}’s transaction ends before its work does, and that frees the lock.`,
      remedy: "On one client, send BEGIN, take the lock, await the section, and only then send COMMIT.",
    },
  },
  /** These replace the words that speak of keys and expiries. */
  reworded: {
    "never-released": {
      happens: ({ who }: Parts) => `${who} finishes, but its connection stays open and keeps the lock.`,
      remedy: "In a finally block, unlock the same key once for each time that it was locked, or end the transaction.",
    },
    "no-grant": {
      remedy: "Await the query, and give up after an error. With a try function, enter only if its column is true.",
    },
    "shared-in-process": {
      remedy: "Give each call its own connection, because a session is always granted a lock that it already holds.",
    },
    unexplained: {
      remedy: "Step through the run. Check that every client locks the same key, and that each token is greater.",
    },
  },
  limits: {
    "connection-lost": {
      message: () =>
        "A restart, a failover, a timeout or a broken connection frees the lock while its holder may still be working.",
      remedy: "If that would corrupt data, write on the lock’s own connection, or use a fencing token.",
    },
    "holder-hangs": {
      message: () => "A holder that hangs or is cut off keeps the lock until the server closes its connection.",
      remedy: "To bound the wait, set short TCP keep-alives on the server, or an idle timeout with a heartbeat.",
    },
    "transaction-pooler": {
      message: () =>
        "Behind a pooler in transaction mode, such as PgBouncer, a session-level lock passes to the session’s next client.",
      remedy: "If you use one, bypass it for the lock, or take pg_advisory_xact_lock inside a transaction.",
    },
  },
};

export const ZH_SESSIONS: typeof EN_SESSIONS = {
  mistakes: {
    "other-connection": {
      title: "获取和释放锁用的不是同一个连接",
      happens: ({ who }) => `${who} 在没有持有锁的连接上释放，结果什么也没有释放。`,
      remedy: "用 pool.connect() 取出一个客户端，加锁和解锁都用它。pool.query() 可能使用任何一个连接。",
    },
    "connection-closes": {
      title: "工作还在进行，锁的连接就关闭了",
      happens: ({ who }) => `${who} 的连接在工作结束前关闭，锁随之释放。`,
      remedy:
        "保留同一个客户端，直到 await 的临界区结束，并让服务器的超时长于工作时间。连接池会关闭空闲连接，所以要用 pool.connect()，不要用 pool.query()。",
    },
    "transaction-ends": {
      title: "工作还在进行，锁的事务就结束了",
      happens: ({ who }) => `${who} 的事务先于工作结束，锁随之释放。`,
      remedy: "在同一个客户端上发送 BEGIN、获取锁、await 临界区，最后才发送 COMMIT。",
    },
  },
  reworded: {
    "never-released": {
      happens: ({ who }) => `${who} 结束了，但它的连接还开着，仍然持有锁。`,
      remedy: "在 finally 块里解锁同一个键，加锁几次就解锁几次；或者结束事务。",
    },
    "no-grant": { remedy: "await 这个查询，出错就放弃。使用 try 函数时，只在返回的列为 true 时进入。" },
    "shared-in-process": { remedy: "让每次调用使用自己的连接，因为会话总能再次获得它已持有的锁。" },
    unexplained: { remedy: "单步查看这次运行。检查所有客户端是否锁同一个键，以及 token 是否递增。" },
  },
  limits: {
    "connection-lost": {
      message: () => "重启、故障转移、超时或连接中断都会释放锁，而持有者可能还在工作。",
      remedy: "如果这会损坏数据，就在持有锁的连接上写入，或者使用 fencing token。",
    },
    "holder-hangs": {
      message: () => "持有者卡住或被隔离后会一直占着锁，直到服务器关闭它的连接。",
      remedy: "要限制等待时间，可以在服务器上设置较短的 TCP keep-alive，或者使用空闲超时加心跳。",
    },
    "transaction-pooler": {
      message: () => "在事务模式的连接池（如 PgBouncer）后面，会话级的锁会随会话交给下一个客户端。",
      remedy: "如果你用了这种连接池，加锁时就绕过它，或者在事务里使用 pg_advisory_xact_lock。",
    },
  },
};
