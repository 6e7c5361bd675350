import { type Both, type Micros, SECOND } from "../../../../engine/index.ts";
import { FAULT_FIGURES, type IncidentId, TUNED_TIMERS } from "../../../../engine/api/staged-incidents.ts";
import { defineMessages } from "../../../i18n/messages.ts";

interface IncidentWords {
  readonly name: string;
  /** What is done to the cluster. It says nothing about the outcome, which only the run knows. */
  readonly fault: string;
  readonly cured: string;
  /** Shown once the cure has helped. */
  readonly price: string;
}

const en = (time: Micros): string => `${time / SECOND}\u00a0s`;
const zh = (time: Micros): string => `${time / SECOND}\u00a0秒`;
const { lasts, fsync, noticedAfter, spike, spikeLasts, spikes, downFor } = FAULT_FIGURES;
const pair = (...both: Both<string>): Both<string> => both;
const TUNED = `--heartbeat-interval=${TUNED_TIMERS.heartbeatMs} --election-timeout=${TUNED_TIMERS.electionMs}`;

const EN: Readonly<Record<IncidentId, IncidentWords>> = {
  "slow-disk": {
    name: "Slow disk",
    fault: `For ${en(lasts)}, each fsync on the leader’s disk takes ${en(fsync)}.`,
    cured: `After ${en(noticedAfter)} the slow member is killed, so that clients stop calling it. It returns when its disk is fast again.`,
    price: "Meanwhile the cluster has one member less. Only a faster disk is a lasting cure.",
  },
  "lost-site": {
    name: "Lost site",
    fault: `A site with the most members goes silent for ${en(lasts)}.`,
    cured: "The same site is lost, with the members spread evenly over at least three sites.",
    price: "Calls to a lost member still fail, and every commit now waits for another site.",
  },
  spikes: {
    name: "Latency spikes",
    fault: `${spikes} times, the latency between members jumps to ${en(spike)} for ${en(spikeLasts)}.`,
    cured: `The same spikes hit a cluster that runs with ${TUNED}.`,
    price: "A crashed leader now takes longer to replace, so leases need longer TTLs.",
  },
  "deaf-member": {
    name: "Deaf member",
    fault: `For ${en(lasts)}, a follower hears no other member, while they all hear it.`,
    cured: "A follower goes deaf in the same way, in a cluster with PreVote.",
    price: "PreVote does not help the clients of the deaf member.",
  },
  "rolling-restart": {
    name: "Rolling restart",
    fault: `Each member in turn is killed, and restarted after ${en(downFor)}. The leader comes last.`,
    cured: `Each member gets SIGTERM instead, and is restarted ${en(downFor)} after it has exited.`,
    price: "A member waits for its open calls before it hands over, so give it a long grace period.",
  },
  replacement: {
    name: "Replacing a member",
    fault: `A follower dies. Without removing it, and with etcd’s strict check off, a new member is added. The newcomer starts ${en(lasts)} later.`,
    cured: `The dead member is removed, and then the new one is added. The newcomer still starts ${en(lasts)} later.`,
    price: "With its strict check on, as it is by default, etcd refuses the wrong order.",
  },
};

const ZH: typeof EN = {
  "slow-disk": {
    name: "磁盘变慢",
    fault: `${zh(lasts)}内，领导者的磁盘每次 fsync 都要 ${zh(fsync)}。`,
    cured: `${zh(noticedAfter)}后杀掉慢的成员，客户端就不再调用它。磁盘恢复后它再回来。`,
    price: "这段时间集群少一个成员。根本的办法是换更快的磁盘。",
  },
  "lost-site": {
    name: "站点失联",
    fault: `成员最多的一个站点失联 ${zh(lasts)}。`,
    cured: "同一个站点失联，但成员均匀分布在至少三个站点。",
    price: "发给失联成员的调用仍会失败，而且每次提交都要等另一个站点。",
  },
  spikes: {
    name: "延迟尖峰",
    fault: `成员之间的延迟 ${spikes} 次升到 ${zh(spike)}，每次持续 ${zh(spikeLasts)}。`,
    cured: `同样的尖峰，但集群使用 ${TUNED}。`,
    price: "领导者宕机后，换人会更慢，所以租约的 TTL 也要加长。",
  },
  "deaf-member": {
    name: "成员失聪",
    fault: `${zh(lasts)}内，一个跟随者收不到其他成员的消息，而它们都能收到它的。`,
    cured: "一个跟随者同样失聪，但集群开启了 PreVote。",
    price: "PreVote 帮不了失聪成员的客户端。",
  },
  "rolling-restart": {
    name: "滚动重启",
    fault: `依次杀掉每个成员，${zh(downFor)}后重启。领导者排在最后。`,
    cured: `改为给每个成员发 SIGTERM，在它退出 ${zh(downFor)}后重启。`,
    price: "成员要先等未结束的调用，然后才移交，所以宽限期要留长一些。",
  },
  replacement: {
    name: "替换成员",
    fault: `一个跟随者宕机。在关闭 etcd 严格检查的情况下，不移除它就先添加新成员。新成员 ${zh(lasts)}后才启动。`,
    cured: `先移除宕机的成员，再添加新成员。新成员仍是 ${zh(lasts)}后启动。`,
    price: "严格检查默认是开启的，这时 etcd 会拒绝错误的顺序。",
  },
};

export const INCIDENT_MESSAGES = defineMessages({
  en: {
    incidents: EN,
    heading: "Incidents",
    newRun: "Each starts a new run, in which one client writes ten times a second.",
    withHolder: "The lock’s first holder has work for the whole incident.",
    staging: "Preparing the run…",
    own: "on your cluster",
    preset: (members: string, hasPreVote: boolean) =>
      `on an example cluster of ${members} members${hasPreVote ? "" : ", without PreVote"}`,
    withCure: (name: string) => `${name}, with the cure,`,
    skip: "Skip to the cost",
    measuring: "Measuring the cost…",
    changed: "You have changed this run, so the incident’s cost does not apply to it.",
    again: "Play it again",
    dismiss: "Close the incident",
    sides: pair("Without the cure", "With the cure"),
    show: pair("Play it without the cure", "Play it with the cure"),
    cost: "Cost",
    spared: {
      failed: "No write failed, so there is nothing to cure.",
      stall: "The remaining members were a majority, so there was no outage to cure.",
      leaders: "The leader stayed in office, so there was no election to prevent.",
    },
    helped: {
      failed: "With the cure, fewer writes failed.",
      stall: "With the cure, a majority remained.",
      leaders: "With the cure, the leader was deposed less often.",
    },
    stillFailed: "Some writes failed all the same.",
    useless: "The cure did not help in this run.",
    rows: {
      stall: "Writes stalled",
      failed: "Failed writes",
      slowest: "Slowest success",
      leaders: "Elections won",
      lock: "The lock",
    },
    none: "never",
    atLeast: (time: string) => `${time} so far`,
    applied: (failed: number, applied: number) => `${failed} (${applied} took effect)`,
    lock: {
      kept: (who: string) => `${who} kept it`,
      assigned: (who: string) => `still in ${who}’s name`,
      lost: (who: string) => `${who} lost it`,
      down: (who: string) => `${who} went down and lost it`,
      other: "no single holder",
    },
  },
  zh: {
    incidents: ZH,
    heading: "事故",
    newRun: "每个事故都会开始新的运行，其中一个客户端每秒写入十次。",
    withHolder: "锁的第一个持有者的工作会贯穿整个事故。",
    staging: "正在准备运行…",
    own: "在你的集群上",
    preset: (members, hasPreVote) => `在 ${members} 个成员的示例集群上${hasPreVote ? "" : "，未开启 PreVote"}`,
    withCure: (name) => `${name}（采取对策）`,
    skip: "跳到代价",
    measuring: "正在计算代价…",
    changed: "你改动了这次运行，事故的代价不再适用于它。",
    again: "重新播放",
    dismiss: "关闭事故",
    sides: ["没有对策", "采取对策"],
    show: ["播放没有对策的运行", "播放采取对策的运行"],
    cost: "代价",
    spared: {
      failed: "没有写入失败，也就不需要对策。",
      stall: "剩下的成员仍是多数派，服务没有中断，也就不需要对策。",
      leaders: "领导者一直在任，也就没有需要避免的选举。",
    },
    helped: {
      failed: "采取对策后，失败的写入变少了。",
      stall: "采取对策后，多数派还在。",
      leaders: "采取对策后，领导者下台的次数变少了。",
    },
    stillFailed: "不过仍有写入失败。",
    useless: "这次运行中，对策没有起作用。",
    rows: { stall: "写入停滞", failed: "失败的写入", slowest: "最慢的成功写入", leaders: "成功的选举", lock: "锁" },
    none: "没有",
    atLeast: (time) => `已有 ${time}`,
    applied: (failed, applied) => `${failed}（${applied} 次已生效）`,
    lock: {
      kept: (who) => `${who} 一直持有`,
      assigned: (who) => `仍记在 ${who} 名下`,
      lost: (who) => `${who} 失去了锁`,
      down: (who) => `${who} 宕机并失去了锁`,
      other: "没有唯一的持有者",
    },
  },
});
