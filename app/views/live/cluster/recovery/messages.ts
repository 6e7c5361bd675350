import { defineMessages } from "../../../../i18n/messages.ts";

export const RECOVERY_MESSAGES = defineMessages({
  en: {
    heading: "Recovery",
    unstarted: (id: string) => `${id} is a member, but was never started.`,
    diskLost: (id: string) =>
      `${id} has lost entries that it had acknowledged, so it cannot safely rejoin. Remove it, then add it as a new member.`,
    remove: (id: string) => `Remove ${id}`,
    removed: (id: string) =>
      `${id} is no longer a member. If added again, it starts with an empty disk and catches up from the leader.`,
    addAgain: (id: string) => `Add ${id} again`,
    majorityRestart:
      "No member can be replaced without a quorum. First restart the members that still have their disks.",
    majorityGone:
      "Too few members still have their disks: committed entries may be lost, and Raft cannot recover them. Go back on the timeline, or try a restore in the etcd sandbox.",
    majorityDown: "Restart the members that are down. If they are lost for good, restore a snapshot as a new cluster.",
    majorityLost: "Quorum is permanently lost. Restore a snapshot as a new one-member cluster, then add members.",
    majorityNothing:
      "There is no snapshot, and a restarted member serves no clients until it reaches a quorum. Restart a majority, or go back on the timeline.",
    save: (id: string) => `Save a snapshot of ${id}`,
    restore: (file: string) => `Restore ${file}`,
    bump: "Bump the revision, so that watches notice",
    restored: "A restored data directory is ready. The cluster that starts from it replaces the old one.",
    start: (folder: string) => `Start from ${folder}`,
    small:
      "Grow the restored cluster one member at a time. etcd refuses the next until the last has been connected for 5 s.",
    addAndStart: (id: string) => `Add and start ${id}`,
    full: (size: string, used: string) =>
      `Alarm NOSPACE: puts are refused until it is disarmed. The database has ${size} kB, ${used} kB in use. Make room first; if compacting frees too little, delete keys.`,
    compact: "1. Compact",
    defragment: "2. Defragment",
    disarm: "3. Disarm",
  },
  zh: {
    heading: "恢复",
    unstarted: (id) => `${id} 已是成员，但从未启动。`,
    diskLost: (id) => `${id} 丢失了领导者认为它已有的条目，无法以原来的身份安全回归。请先移除它，再重新添加。`,
    remove: (id) => `移除 ${id}`,
    removed: (id) => `${id} 已不再是成员。作为新成员，它会从空磁盘启动，并收到全部数据。`,
    addAgain: (id) => `重新添加 ${id}`,
    majorityRestart: "没有多数派就无法替换成员。请先重启磁盘完好的成员。",
    majorityGone:
      "磁盘完好的成员太少：已提交的条目可能丢失，Raft 无法修复。可以在时间线上回退，或到 etcd 页面试试从备份恢复。",
    majorityDown: "请重启宕机的成员。如果它们再也回不来，就用快照恢复出一个新集群。",
    majorityLost: "多数派已永久丢失。请用快照恢复出单成员的新集群，再逐步扩容。",
    majorityNothing: "没有快照，而重启后的成员在联系上多数派之前不提供服务。请重启多数成员，或在时间线上回退。",
    save: (id) => `保存 ${id} 的快照`,
    restore: (file) => `恢复 ${file}`,
    bump: "抬高 revision，让监听察觉",
    restored: "恢复出的目录已就绪。从它启动的集群会取代旧集群。",
    start: (folder) => `从 ${folder} 启动`,
    small: "恢复后的集群要逐个添加成员。上一个成员连接满 5 秒之前，etcd 会拒绝添加下一个。",
    addAndStart: (id) => `添加并启动 ${id}`,
    full: (size, used) =>
      `NOSPACE 警报：解除之前，写入都会被拒绝。数据库 ${size} kB，其中 ${used} kB 在使用。请先腾出空间；如果压缩释放得太少，就删除一些键。`,
    compact: "1. 压缩",
    defragment: "2. 整理碎片",
    disarm: "3. 解除警报",
  },
});
