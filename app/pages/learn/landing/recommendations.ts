/** What the chooser recommends for each set of answers. A test requires a reason for every row of its card that fails. */
import { present } from "../../../../engine/index.ts";
import { RECORDED_CARDS, type RecordedCard } from "../../../../engine/api/catalogue.ts";
import type { CardRow } from "../../../../engine/api/fault-search.ts";
import type { Localized } from "../../../../engine/api/replay.ts";

export const ANSWERS = {
  cost: ["waste", "damage"],
  target: ["database", "outside"],
  system: ["postgres", "redis", "etcd", "zookeeper", "kubernetes"],
} as const;

export type Question = keyof typeof ANSWERS;
export type Answer = (typeof ANSWERS)[Question][number];

export interface Recommendation {
  /** It applies if each of the three answers is among these. */
  readonly when: readonly Answer[];
  /** The program whose report card is shown. */
  readonly program: string;
  readonly story: string;
  readonly title: Localized;
  readonly why: Localized;
  readonly duties: readonly Localized[];
  readonly failures: Readonly<Partial<Record<CardRow, Localized>>>;
}

const WASTE = ["waste", ...ANSWERS.target] as const;
const DAMAGE = ["damage", "outside"] as const;

const FENCE: Localized = [
  "Send the lock’s fencing token with every read and write, and make the resource refuse an older one.",
  "每次读写都带上锁的 fencing token，并让资源拒绝更旧的 token。",
];
const ONCE: Localized = [
  "Where nothing can check a token, as with an email or a payment, give each job an idempotency key, such as its date. No lock alone makes a job run only once.",
  "如果对方无法检查 token（例如邮件或付款），就给每个任务一个幂等键，例如它的日期。任何锁都不能单独保证任务只执行一次。",
];
const REPEATABLE: Localized = ["Keep the work safe to repeat.", "让工作可以安全地重复执行。"];
const COMPARE_DELETE: Localized = [
  "Release with a script that compares the value before it deletes the key.",
  "释放时用脚本先比较值，再删除键。",
];
const RENEW: Localized = ["Finish well within the TTL, or renew the lock.", "在 TTL 之内尽早完成，或者为锁续约。"];
const EXIT: Localized = ["Exit as soon as the pod stops leading.", "Pod 一旦不再是领导者，就立即退出。"];
const PAUSED: Localized = [
  "A holder that is paused past its lease wakes up believing that it has the lock. That is true of every lock with a lease, and fencing refuses its write.",
  "停顿到租约过期的持有者，醒来时仍以为锁在自己手里。所有带租约的锁都是如此，而 fencing 会拒绝它的写入。",
];
const PAUSED_UNFENCED: Localized = [
  "A holder that is paused past its lease goes on working when it wakes up. This lock has no token, so nothing stops its write.",
  "停顿到租约过期的持有者，醒来后会继续工作。这把锁没有 token，所以没有什么能挡住它的写入。",
];
const WITHOUT_FENCING = {
  pause: [
    "A holder that is paused past its lease goes on working when it wakes up. Without fencing, nothing stops its write.",
    "停顿到租约过期的持有者，醒来后会继续工作。没有 fencing，就没有什么能挡住它的写入。",
  ],
} as const satisfies Recommendation["failures"];
const REDIS_FAILURES = {
  "delayed-request": [
    "A slow request keeps the holder busy past the TTL, and the next client takes the lock.",
    "一个缓慢的请求让持有者拖过了 TTL，下一个客户端就拿到了锁。",
  ],
  "leader-crash": [
    "A restart or a failover forgets the key, and any counter beside it, so a second client gets the lock. An fsync on every write and WAIT make that rarer.",
    "重启或故障转移会丢掉这个键和旁边的计数器，于是第二个客户端也拿到锁。每次写入都 fsync 并使用 WAIT，能让它更少发生。",
  ],
  "clock-jump": [
    "The key expires by the server’s wall clock, so a jump ends the lock early. Let NTP slew the clock instead of stepping it.",
    "键按服务器的墙上时钟过期，所以时钟跳变会让锁提前结束。请让 NTP 平滑校时，而不是直接跳变。",
  ],
} as const satisfies Recommendation["failures"];
const UNAWARE: Localized = [
  "The holder hears too late that its session has ended. A local deadline removes this failure, and fencing keeps the data right without one.",
  "持有者得知会话结束时已经太晚。本地期限能消除这个失败；即使没有它，fencing 也能保证数据正确。",
];
const IN_TRANSACTION: Localized = [
  "A client that stops inside its transaction keeps the row locked. Set idle_in_transaction_session_timeout.",
  "在事务中途停下的客户端会一直锁着那一行。请设置 idle_in_transaction_session_timeout。",
];
const NO_LOCK: Localized = ["You may not need a lock", "你可能不需要锁"];
const REREAD: Localized = ["After a conflict, read again and redo the work.", "发生冲突后，重新读取并重做。"];

/** The advice for work that is safe to repeat includes no fencing, so its card has none either. */
export const isFenced = ({ when }: Pick<Recommendation, "when">): boolean => !when.includes("waste");

export function verdictsFor(recommendation: Pick<Recommendation, "when" | "program">): RecordedCard["verdicts"] {
  const { verdicts, unfenced = verdicts } = present(RECORDED_CARDS[recommendation.program], "a report card");
  return isFenced(recommendation) ? verdicts : unfenced;
}

export const RECOMMENDATIONS: readonly Recommendation[] = [
  {
    when: ["damage", "database", "postgres", "redis", "zookeeper", "kubernetes"],
    program: "pg-version-mended",
    story: "postgres-version",
    title: NO_LOCK,
    why: [
      "Let the database decide. Update a row only if its version is still the one that you read, and record the job under a unique key in the same transaction. The card is PostgreSQL’s; any store with a conditional write works alike.",
      "让数据库来裁决：只有版本仍是你读到的那个时才更新，并在同一个事务里用唯一键记下这个任务。下面是 PostgreSQL 的成绩单；任何支持条件写入的存储都可以这样做。",
    ],
    duties: [
      REREAD,
      [
        "After a lost reply, look for the job’s key before you retry.",
        "响应丢失后，先查任务的唯一键，再决定是否重试。",
      ],
    ],
    failures: { pause: IN_TRANSACTION, partition: IN_TRANSACTION },
  },
  {
    when: ["damage", "database", "etcd"],
    program: "optimistic-published",
    story: "version-column",
    title: NO_LOCK,
    why: [
      "Write in a transaction that compares the version that you read. Nobody waits, and a pause does no harm. The card is for data in etcd; in SQL, use a version column.",
      "在事务里比较你读到的版本，再写入。没有人需要等待，停顿也无害。下面的成绩单针对存放在 etcd 里的数据；在 SQL 里请用版本列。",
    ],
    duties: [REREAD],
    failures: {
      "lost-reply": [
        "A client that never hears of its success does the work again. Write a key for the job in the same transaction, and look for it before you retry.",
        "没收到成功响应的客户端会再做一遍。请在同一个事务里为任务写一个键，重试之前先查它。",
      ],
    },
  },
  {
    when: [...DAMAGE, "postgres"],
    program: "pg-table-mended",
    story: "postgres-lock-table",
    title: ["A lock table in PostgreSQL", "PostgreSQL 里的一张锁记录表"],
    why: [
      "One row holds the owner, an expiry time and a fencing token. It outlasts connection pools, restarts and failovers.",
      "用一行记下持有者、过期时间和 fencing token。连接池、重启和故障转移都不会让它丢失。",
    ],
    duties: [
      [
        "Replicate synchronously, renew the row, and stop at a local deadline.",
        "使用同步复制，为这一行续约，并在本地期限到达时停下。",
      ],
      FENCE,
      ONCE,
    ],
    failures: {
      pause: PAUSED,
      "clock-jump": [
        "The row expires by the server’s clock, so a jump ends the lock early. Fencing keeps the data right.",
        "这一行按服务器的时钟过期，所以时钟跳变会让锁提前结束。fencing 能保证数据正确。",
      ],
    },
  },
  {
    when: [...WASTE, "postgres"],
    program: "pg-advisory-mended",
    story: "postgres-pool",
    title: ["An advisory lock in PostgreSQL", "PostgreSQL 的咨询锁"],
    why: [
      "It takes one statement, and it ends with the session of a client that crashes.",
      "只需一条语句；客户端宕机时，锁随会话一起结束。",
    ],
    duties: [
      [
        "Stay on one session. Behind a transaction pool, use pg_advisory_xact_lock.",
        "始终使用同一个会话。在事务模式的连接池后面，请用 pg_advisory_xact_lock。",
      ],
      [
        "Set an idle timeout, or a client that hangs blocks the others for ever.",
        "设置空闲超时，否则卡住的客户端会一直挡着别人。",
      ],
      REPEATABLE,
    ],
    failures: {
      ...WITHOUT_FENCING,
      "leader-crash": [
        "The lock lives in the server’s memory, so a restart or a failover frees it while its holder is still working.",
        "锁只存在于服务器的内存里，所以重启或故障转移会在持有者还在工作时把它释放。",
      ],
    },
  },
  {
    when: [...WASTE, "redis"],
    program: "redis-token-published",
    story: "redis-lock",
    title: ["SET NX PX on one Redis", "单个 Redis 上的 SET NX PX"],
    why: [
      "It takes one round trip. It will now and then have two holders, which costs you only some repeated work. Redlock adds servers, but no safety that you need.",
      "只需一次往返。它偶尔会有两个持有者，但你的代价只是重复做一些工作。Redlock 需要更多服务器，带来的保障你却用不上。",
    ],
    duties: [RENEW, COMPARE_DELETE, REPEATABLE],
    failures: { pause: PAUSED_UNFENCED, ...REDIS_FAILURES },
  },
  {
    when: [...DAMAGE, "redis"],
    program: "redis-token-counted",
    story: "redisson-replica",
    title: ["Redis alone is not enough", "只靠 Redis 不够"],
    why: [
      "Even with a counter as its fencing token, Redis can forget both the lock and the counter. Keep the lock in PostgreSQL, etcd or ZooKeeper if you can. If you cannot, this is the best that it offers.",
      "即使用计数器充当 fencing token，Redis 也可能把锁和计数器一起丢掉。尽量把锁放在 PostgreSQL、etcd 或 ZooKeeper 里；实在不行，下面是 Redis 能做到的最好结果。",
    ],
    duties: [RENEW, COMPARE_DELETE, FENCE, ONCE],
    failures: { pause: PAUSED, ...REDIS_FAILURES },
  },
  ...[WASTE, DAMAGE].flatMap((stakes): Recommendation[] => {
    const more = stakes === WASTE ? [REPEATABLE] : [FENCE, ONCE];
    const unfenced = stakes === WASTE ? WITHOUT_FENCING : {};
    return [
      {
        when: [...stakes, "etcd"],
        program: "etcd-mutex-3.5",
        story: "fair-lock",
        title: ["etcd’s own lock", "etcd 自带的锁"],
        why: [
          "It is fair, it survives the loss of a server, and its revision is a fencing token.",
          "它是公平锁，服务器宕机也不会丢，revision 可以直接当 fencing token。",
        ],
        duties: [
          [
            "Keep the session alive, and stop working when it ends or a local deadline passes.",
            "维持会话；会话结束或本地期限到达时停止工作。",
          ],
          ...more,
        ],
        failures: { pause: PAUSED, partition: UNAWARE, "delayed-request": UNAWARE, ...unfenced },
      },
      {
        when: [...stakes, "zookeeper"],
        program: "zookeeper-czxid",
        story: "zookeeper-lock",
        title: ["ZooKeeper’s lock recipe", "ZooKeeper 的锁方案"],
        why: [
          "It is fair, it survives the loss of a server, and its node’s czxid is a fencing token.",
          "它是公平锁，服务器宕机也不会丢，节点的 czxid 可以当 fencing token。",
        ],
        duties: [
          [
            "Use a library’s recipe, and stop working as soon as the client is disconnected.",
            "使用库里现成的实现；客户端一断开就停止工作。",
          ],
          ...more,
        ],
        failures: { pause: PAUSED, ...unfenced },
      },
    ];
  }),
  {
    when: [...WASTE, "kubernetes"],
    program: "kube-lease-published",
    story: "kubernetes-lease",
    title: ["Leader election with a Kubernetes Lease", "用 Kubernetes Lease 选主"],
    why: [
      "client-go elects one of several pods, and you run nothing else.",
      "client-go 会从多个 Pod 中选出一个，你不必再运行别的系统。",
    ],
    duties: [EXIT, REPEATABLE],
    failures: {
      pause: PAUSED_UNFENCED,
      "clock-jump": [
        "A rival whose clock runs much too fast takes over before a leader that is cut off has stopped.",
        "如果竞争者的时钟快得太多，它会在被隔离的领导者停下之前就接手。",
      ],
    },
  },
  {
    when: [...DAMAGE, "kubernetes"],
    program: "kube-lease-fenced",
    story: "kubernetes-lease",
    title: ["A Kubernetes Lease, with a fencing token", "Kubernetes Lease，加上 fencing token"],
    why: [
      "The election alone does not exclude a second leader. The Lease’s leaseTransitions serves as a token.",
      "仅靠选主无法排除第二个领导者。Lease 的 leaseTransitions 可以当作 token。",
    ],
    duties: [EXIT, FENCE, ONCE],
    failures: { pause: PAUSED },
  },
];
