/** Questions about distributed locks. */
import { A, B } from "../../labs/cases/parts.ts";
import { N1, N2, N3, N4, N5 } from "../../run/cases/case.ts";
import { all } from "../facts.ts";
import { down, paused } from "../scripts/facts.ts";
import { expired, holds, NO_LOST_UPDATE, OVERLAP, waits, wronglyBelieves, wrote } from "../scripts/locks/parts.ts";
import type { Question } from "./question.ts";

export const LOCK_QUESTIONS: readonly Question[] = [
  {
    id: "two-holders",
    title: ["Can two clients hold the same lock at once?", "两个客户端会同时持有同一把锁吗？"],
    answer: [
      "Both can believe that they do: if the holder pauses until its lease expires, the servers give the lock to the next client. The first then resumes unaware, and can overwrite the other’s work unless the storage checks a fencing token.",
      "它们可能都以为自己持有锁：持有者停顿到租约过期，服务器就会把锁交给下一个客户端。前者恢复后并不知情，除非存储检查 fencing token，否则它可能覆盖对方的写入。",
    ],
    run: { story: "pause-open-write", scene: 3 },
    claims: [all(paused(A), expired(A), holds(B), OVERLAP), { is: "lost-update" }],
  },
  {
    id: "fencing-token",
    title: ["Why does a lock need a fencing token?", "锁为什么需要 fencing token？"],
    answer: [
      "A client can lose its lock between checking it and writing, so only the storage can stop the late write. Each holder gets a higher number, the token, and the storage refuses any token lower than the highest that it has seen.",
      "客户端可能在检查锁之后、写入之前丢锁，所以只有存储能拦住迟到的写入。每个持有者拿到一个递增的编号，即 token，存储会拒绝比它见过的最大值更小的 token。",
    ],
    run: { story: "pause-open-write", scene: 5 },
    claims: [
      all({ is: "token", who: A, token: "2" }, { is: "token", who: B, token: "3" }),
      all(wrote(B), { is: "refused", who: A }),
      NO_LOST_UPDATE,
    ],
  },
  {
    id: "holder-crashes",
    title: ["What happens to a lock when its holder crashes?", "持有者宕机后，锁会怎样？"],
    answer: [
      "A lock with a lease stays taken until the lease expires, because the servers cannot tell a dead client from a slow one. The next client then gets it, after waiting for up to about one TTL.",
      "带租约的锁会一直被占用到租约过期，因为服务器分不清客户端是宕机还是太慢。之后下一个客户端拿到锁，最多大约要等一个 TTL。",
    ],
    run: { story: "lease", scene: 3 },
    claims: [all(down(A), holds(A), waits(B)), all(expired(A), holds(B)), { is: "idled", seconds: 9 }],
  },
  {
    id: "work-outlasts-ttl",
    title: ["What if a lock expires before the work is done?", "任务还没做完，锁就过期了怎么办？"],
    answer: [
      "Nothing stops the first client, so it keeps working while a second one takes the lock. Renew the lock during the work, and fence the writes in case a renewal comes too late.",
      "第一个客户端不会被打断，第二个客户端拿到锁时它还在工作。应当在工作期间续约，并用 fencing token 保护写入，以防续约来不及。",
    ],
    run: { control: "work", value: 13 },
    claims: [all(OVERLAP, wronglyBelieves(A), holds(B))],
  },
  {
    id: "redis-failover",
    title: ["Does a Redis lock survive a failover?", "Redis 锁在主从切换后还在吗？"],
    answer: [
      "Not always: Redis replicates asynchronously, so the primary can grant a lock and crash before its replica has the key. The promoted replica then grants the same lock to a second client.",
      "不一定：Redis 是异步复制的，主节点可能在授予锁之后、副本收到键之前宕机。副本升为主节点后，会把同一把锁再授予另一个客户端。",
    ],
    run: { story: "redis-lock", scene: 2 },
    claims: [{ is: "kept", who: A, on: [N1] }, all(down(N1), { is: "primary", who: N2 }, holds(B), OVERLAP)],
  },
  {
    id: "redlock",
    title: ["Is Redlock safe?", "Redlock 安全吗？"],
    answer: [
      "Only if pauses and clock drift stay small compared with the TTL, and no server returns without its keys while they are still valid. In this run one of five servers restarts empty, and two clients each get a majority.",
      "只有当停顿和时钟漂移远小于 TTL，且没有服务器在锁的有效期内丢掉键又重新上线时才安全。这次运行中，五台服务器有一台重启后丢了数据，两个客户端便各自拿到了多数派。",
    ],
    run: { story: "redis-lock", scene: 6 },
    claims: [
      { is: "kept", who: A, on: [N1, N2, N3] },
      down(N3),
      all(OVERLAP, { is: "kept", who: B, on: [N3, N4, N5] }),
    ],
  },
];
