import type { EN } from "./en.ts";

export const ZH: typeof EN = {
  "lab.system.etcd-uses": "etcd：服务、配置、监控",
  "lab.system.etcd-uses.about": "锁之外，租约与监听还有什么用。",
  "lock.none.etcd-uses": "没有锁：它们注册、发布、订阅",
  "lab.duty.etcd-uses": "续约，租约没了就重新注册",
  "lab.variant.etcd-uses.follower": "跟随",
  "lab.variant.etcd-uses.publisher": "发布",
  "lab.compare.discovery": "服务失去租约",
  "labstory.discovery-published": "再也找不到的服务",
  "labstory.discovery-published.about": "A 断开 40 秒，租约为 30 秒。它继续服务，却没有重新注册。",
  "labstory.discovery-mended": "服务重新注册",
  "labstory.discovery-mended.about": "A 断开 40 秒，租约为 30 秒。TTL 0 告诉了它：它带着新租约回来。",
  "labstory.configuration": "发布配置",
  "labstory.configuration.about": "五个版本，两个订阅者。C 断开期间有三个版本，之后逐一收到。",
  "labstory.monitoring": "用租约监控",
  "labstory.monitoring.about": "A 丢了一次心跳：键随租约消失，观察者看到了。",
  "lab.note.registers-again": "TTL 0 说明没有人再能找到它：重新注册。",
};
