/** Kubernetes leader election: client-go assumes that the leader is not paused, and that clock rates are similar. */
import { leaseLab } from "../../../labs/locks/kube-lease/labs.ts";
import { A, B, who } from "../../../labs/cases/parts.ts";
import { caseNamed } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import { plotOf, type ScriptedStory } from "../../story.ts";
import { paused, runs } from "../facts.ts";
import {
  believes,
  called,
  expired,
  holds,
  labPlot,
  NEVER_TWO,
  NO_LOST_UPDATE,
  wronglyBelieves,
  OVERLAP,
  waits,
  wrote,
} from "../locks/parts.ts";

const PAUSED = all({ is: "frozen", who: A }, believes(A));
const CUT_OFF: Fact = { is: "unreachable", who: A };

export const KUBERNETES_LEASE: ScriptedStory = {
  id: "kubernetes-lease",
  ...labPlot(leaseLab("published", [who(0), who(2.5)]), 33),
  branches: {},
  reruns: {
    cutOff: plotOf(caseNamed("kube-cut-off")),
    fastClock: plotOf(caseNamed("kube-fast-clock")),
    fenced: plotOf(caseNamed("pause-kube-fenced")),
  },
  script: {
    category: "today",
    title: ["Two pods,\nboth in charge", "两个 Pod，\n都认为自己是主"],
    titleClaims: [OVERLAP],
    topic: ["Kubernetes leader election (Lease, client-go)", "Kubernetes 选主（Lease、client-go）"],
    poster: 3.5,
    speed: 1,
    staging: { subject: "clients", victim: A },
    scenes: [
      {
        when: believes(A),
        title: ["Pod A writes its name into a Lease.", "Pod A 把名字写进 Lease。"],
        text: [
          "That is a plain object, which the API server keeps in etcd. A updates it every 2 seconds, to show that it is alive.",
          "Lease 只是一个普通对象，由 API server 存在 etcd 里。A 每 2 秒更新一次，表示自己还活着。",
        ],
        claims: [all(holds(A), called(A, "POST"), called(A, "PUT", 2)), always(holds(A))],
        show: "lock",
        still: 2.2, // the first update after a wait has been answered
        field: "holder",
      },
      {
        when: waits(B),
        title: ["B reads it, and counts.", "B 一边读，一边计时。"],
        text: [
          "No server deletes an old Lease. For B it has expired once B has seen no change for 15 seconds, by its own clock.",
          "服务器不会删除旧的 Lease。B 按自己的时钟，连续 15 秒没看到变化，就认为它过期了。",
        ],
        claims: [all(called(B, "GET"), { is: "lease", who: A, seconds: 15 }), always(holds(A)), never(believes(B))],
        show: "lock",
        field: "duration",
      },
      {
        when: 4.5,
        title: ["Make both think they are in charge.", "让两个 Pod 都认为自己是主。"],
        text: ["Do something to A. Only one of the faults will do.", "对 A 做点什么。只有一种故障管用。"],
        claims: [always(believes(A)), always(holds(A))],
        show: "lock",
        turn: {
          until: PAUSED,
          goal: OVERLAP,
          hint: ["If isolated, A would exit in time. Pause it.", "被隔离时，A 会及时退出。让它停顿吧。"],
          solve: { type: "pause", process: A },
        },
        until: 8,
      },
      {
        when: PAUSED,
        title: ["A is silent, so B takes over.", "A 没了动静，B 接手。"],
        text: [
          "B counts to 15, then writes its own name. It sends the resourceVersion that it read, so only one candidate can win.",
          "B 数满 15 秒，写上自己的名字。更新时带着读到的 resourceVersion，所以只有一个候选者能成功。",
        ],
        claims: [always(PAUSED), all(called(B, "PUT"), holds(B))],
        show: "lock",
        field: "resourceVersion",
        pace: [{ from: called(B, "PUT"), to: believes(B), seconds: 4 }],
      },
      {
        when: believes(B),
        title: ["B is elected. A has not heard.", "B 当选了，A 却不知道。"],
        text: [
          "When A resumes, it keeps working for up to 10 seconds while it tries to renew. client-go documents that it does not guarantee a single leader.",
          "A 恢复后会一边尝试续约，一边继续工作，最长 10 秒。client-go 自己也声明：不保证只有一个主。",
        ],
        claims: [always(holds(B)), always(wronglyBelieves(A))],
        show: "lock",
        field: "holder",
      },
      {
        chapter: {
          label: ["And if A is only isolated?", "如果 A 只是被隔离呢？"],
          topic: ["RenewDeadline", "RenewDeadline"],
          heading: ["Three seconds\nto spare.", "三秒的余量"],
          headingClaims: [believes(B), NEVER_TWO],
        },
        branch: "cutOff",
        when: CUT_OFF,
        title: ["A stops before B starts.", "A 先停下，B 才开始。"],
        text: [
          "A waits 2 seconds, tries to renew for 10, and gives up. B waits at least 15. That gap is all that keeps them apart.",
          "A 等 2 秒，尝试续约 10 秒，然后放弃；B 至少要等 15 秒。两者不重叠，全靠这点时间差。",
        ],
        claims: [all(holds(A), not(believes(A)), runs(A)), believes(B), always(CUT_OFF), NEVER_TWO],
        show: "lock",
        until: 24,
      },
      {
        chapter: {
          label: ["Let B’s clock run fast", "让 B 的时钟走快"],
          topic: ["Clock drift", "时钟漂移"],
          heading: ["Fifteen seconds\nin ten.", "十秒数完\n十五秒"],
          headingClaims: [OVERLAP],
        },
        branch: "fastClock",
        when: CUT_OFF,
        title: ["B starts before A stops.", "A 还没停下，B 就开始了。"],
        text: [
          "A is isolated again, and B’s clock runs 50% fast. A clock that is merely set wrong would do no harm. Only its rate matters.",
          "A 又被隔离，而 B 的时钟走快了 50%。时间没对准并不要紧，要紧的是走得快慢。",
        ],
        claims: [all({ is: "overlap" }, holds(B), not(expired(A))), always(CUT_OFF), never(paused(A))],
        show: "lock",
        field: "holder",
        pace: [{ from: believes(B), to: not(believes(A)), seconds: 4 }],
        until: 15,
      },
      {
        chapter: {
          label: ["What protects the file?", "怎样保护文件？"],
          topic: ["leaseTransitions as a fencing token", "用 leaseTransitions 作 fencing token"],
          heading: ["The Lease counts\nits leaders.", "Lease 记着\n换过几次主"],
          headingClaims: [],
        },
        branch: "fenced",
        when: believes(B),
        title: ["The file refuses A.", "文件拒绝了 A。"],
        text: [
          "Each pod sends leaseTransitions with its writes. A paused with 0, and the file has seen B’s 1. You have to add this yourself, and deleting the Lease resets the count.",
          "每个 Pod 写入时都带上 leaseTransitions。A 带着 0 停顿，而文件已经见过 B 的 1。这一步需要你自己实现，而且删除 Lease 会让计数归零。",
        ],
        claims: [
          { is: "token", who: A, token: "0" },
          { is: "token", who: B, token: "1" },
          all({ is: "refused", who: A }, wrote(B)),
          NO_LOST_UPDATE,
        ],
        show: "lock",
        field: "transitions",
        pace: [{ from: { is: "runs", who: A }, to: 22.03, seconds: 5 }],
        until: 23,
      },
    ],
    cases: {
      "kube-etcd-stalls": ["Why “leader election lost”?", "为什么会 leader election lost？"],
      "kube-release-delays": ["ReleaseOnCancel uses up the gap", "ReleaseOnCancel 耗尽了余量"],
      "kube-deleted": ["Somebody deletes the Lease", "有人删除了 Lease"],
    },
  },
};
