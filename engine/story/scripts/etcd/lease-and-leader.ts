/** etcd leases: granting, renewal, the TTL reset after a leader change, expiry, and the effect of a put. */
import type { StoryCommand } from "../../../run/cases/case.ts";
import { stepsOf } from "../../cases.ts";
import { always, type SceneClaim } from "../../claims.ts";
import { all, type Fact } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { LEADER_STOPPED, LEADERLESS, HAS_LEADER, QUORUM } from "../facts.ts";
import { ETCD, etcdctl } from "./parts.ts";

/** The ids that the leases get in this run. */
const LEASE = "3498000100000001";
const OTHER_LEASE = "3498000100000004";
const KEY_EXISTS: Fact = { is: "key", key: "worker", value: "up" };

const ATTACH: readonly StoryCommand[] = [
  etcdctl(100, "lease grant 10"),
  etcdctl(500, `put worker v1 --lease=${LEASE}`),
];
const GRANTED: Fact = { is: "lease-set", by: "grant", seconds: 10 };

const worker = (value: string, lease: string | null): Fact => ({ is: "key", key: "worker", value, lease });

/** After the second put, the grant is still the latest change to the lease's expiry. */
export const PUT_DOES_NOT_RENEW: readonly SceneClaim[] = [
  all(worker("v2", LEASE), GRANTED),
  all({ is: "lease-expired" }, { is: "key", key: "worker", value: null, revision: 4 }),
];
export const PUT_SETS_LEASE: readonly SceneClaim[] = [
  worker("v2", LEASE),
  worker("v3", OTHER_LEASE),
  all(worker("v4", null), { is: "lease-expired" }),
];

export const LEASE_AND_LEADER: ScriptedStory = {
  ...ETCD,
  steps: stepsOf([
    etcdctl(100, "lease grant 10"),
    etcdctl(500, `put worker up --lease=${LEASE}`),
    etcdctl(4_000, `lease keep-alive --once ${LEASE}`),
  ]),
  branches: {
    "put-again": stepsOf([...ATTACH, etcdctl(7_000, `put worker v2 --lease=${LEASE}`)]),
    detach: stepsOf([
      ...ATTACH,
      etcdctl(2_000, "put worker v2 --ignore-lease"),
      etcdctl(4_000, "lease grant 6"),
      etcdctl(5_000, `put worker v3 --lease=${OTHER_LEASE}`),
      etcdctl(7_500, "put worker v4"),
    ]),
  },
  endsAt: 28,
  hasStack: true,
  id: "lease-and-leader",
  script: {
    category: "etcd",
    title: ["Leader dead,\nlease alive.", "领导者没了，\n租约还在。"],
    titleClaims: [all(LEADER_STOPPED, { is: "key", key: "worker", value: "up" })],
    topic: ["Leases and leader changes", "租约与领导者切换"],
    poster: 6,
    speed: 0.5,
    staging: { detail: "revision-table" },
    scenes: [
      {
        when: { is: "typed", text: "grant" },
        title: ["A key with ten seconds to live.", "一个只能活十秒的键。"],
        text: [
          "A lease is a countdown that etcd keeps. This key is attached to one with a TTL of 10 seconds. When the lease expires, the key is deleted.",
          "租约是 etcd 维护的一个倒计时。这个键绑定了一个 10 秒的租约。租约到期，键就跟着消失。",
        ],
        claims: [GRANTED, KEY_EXISTS],
        show: "stack",
        still: 0.6,
      },
      {
        when: { is: "typed", text: "keep-alive" },
        title: ["A renewal resets the TTL.", "续约会重置倒计时。"],
        text: [
          "Only the leader counts, in its memory. Renewals do not go into the log, so no follower knows how much time is left.",
          "只有领导者在自己的内存里计时。续约不写日志，所以跟随者都不知道还剩多少时间。",
        ],
        claims: [{ is: "lease-set", by: "keep-alive", seconds: 10 }, always(KEY_EXISTS)],
        show: "stack",
        still: { is: "printed", lines: [`lease ${LEASE} keepalived with TTL(10)`] },
      },
      {
        when: 7,
        title: ["Stop the leader.", "让领导者停下来。"],
        text: [
          "Nobody will renew again. Will the key expire early, on time, or late?",
          "不会再有人续约了。这个键会提前消失、准时消失，还是推迟消失？",
        ],
        claims: [always(HAS_LEADER), always(KEY_EXISTS)],
        show: "stack",
        turn: { until: LEADER_STOPPED, hint: ["Click {leader}.", "点击 {leader}。"], solve: "crash" },
        until: 10,
      },
      {
        when: { is: "leaderless" },
        title: ["Without a leader, nothing expires.", "没有领导者，什么都不会过期。"],
        text: [
          "Revoking a lease is a write like any other. It needs a leader and a quorum. The other two hold an election.",
          "让租约过期也是一次写入，同样需要领导者和多数派。另外两台开始选举。",
        ],
        claims: [{ is: "asks" }, always(LEADERLESS), always(LEADER_STOPPED), always(QUORUM), always(KEY_EXISTS)],
        show: "stack",
        still: { is: "asks" },
      },
      {
        when: { is: "lease-set", by: "leader-change", seconds: 11 },
        title: ["{leader} restarts the countdown.", "{leader} 重新开始计时。"],
        text: [
          "It cannot know what was left. So it gives the full 10 seconds, plus one election timeout: 11 in all.",
          "它不知道还剩多少，于是给足 10 秒，再加一个选举超时，一共 11 秒。",
        ],
        claims: [always(HAS_LEADER), always(KEY_EXISTS)],
        show: "stack",
        still: HAS_LEADER,
        hurriesOn: true,
      },
      {
        when: { is: "key", key: "worker", value: null },
        title: ["The key expires late.", "这个键推迟消失了。"],
        text: [
          "It was due at 14 s, but a leader change extends a lease. So a crashed client’s key, or its lock, can stay well past its TTL.",
          "它本该在第 14 秒到期，但领导者切换会让租约变长。所以客户端死掉之后，它的键或它的锁可能会多留好一阵。",
        ],
        claims: [{ is: "key", key: "worker", value: null, revision: 3 }],
        show: "stack",
      },
      {
        chapter: {
          label: ["Does a put renew it?", "put 会续约吗？"],
          topic: ["Puts and the TTL", "put 与 TTL"],
          heading: ["Does a put\nrenew the lease?", "put\n会续约吗？"],
          headingClaims: [],
        },
        branch: "put-again",
        when: 6,
        title: ["A put does not renew the lease.", "put 不会续约。"],
        text: [
          "The client puts v2 with the same --lease. The countdown goes on, and the key is deleted when the lease expires.",
          "客户端用同一个 --lease 写入 v2。倒计时照常继续，租约到期，键就被删除。",
        ],
        claims: PUT_DOES_NOT_RENEW,
        show: "stack",
        dimsRaft: true,
        until: 11.5,
      },
      {
        chapter: {
          label: ["Detach the key", "解绑这个键"],
          topic: ["Detaching a key", "键与租约解绑"],
          heading: ["How does a key\nleave its lease?", "键怎样\n与租约解绑？"],
          headingClaims: [],
        },
        branch: "detach",
        when: 1.5,
        title: ["A put without --lease detaches the key.", "不带 --lease 的 put 会解绑。"],
        text: [
          "With --ignore-lease, v2 keeps the lease. v3 moves the key to another lease. v4 names none, so the key outlives both.",
          "v2 用 --ignore-lease 保留租约。v3 把键改绑到另一个租约。v4 不带租约，所以租约到期后键还在。",
        ],
        claims: PUT_SETS_LEASE,
        show: "stack",
        dimsRaft: true,
        still: 11,
        until: 11.5,
      },
    ],
  },
};
