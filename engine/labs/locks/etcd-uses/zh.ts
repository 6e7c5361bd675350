import type { EN } from "./en.ts";

export const ZH: typeof EN = {
  "lab.system.etcd-uses": "etcd：服务、配置、监控",
  "lock.name.etcd-uses": "服务发现",
  "lock.hint.etcd-uses": "etcd 的租约与监听",
  "lab.system.etcd-uses.about": "锁之外，租约与监听还有什么用。",
  "lock.none.etcd-uses": "没有锁：这些客户端只注册、发布、订阅",
  "lab.duty.etcd-uses": "续约，租约没了就重新注册",
  "lab.variant.etcd-uses.follower": "跟随",
  "lab.variant.etcd-uses.publisher": "发布",
  "lab.compare.discovery": "服务失去租约",
  "labstory.discovery-published": "服务从注册表中消失",
  "labstory.discovery-published.about": "A 断开 40 秒，租约为 30 秒。它继续服务，却没有重新注册。",
  "labstory.discovery-mended": "服务重新注册",
  "labstory.discovery-mended.about": "A 断开 40 秒，租约为 30 秒。续约响应中的 TTL 为 0，于是 A 用新租约重新注册。",
  "labstory.configuration": "发布配置",
  "labstory.configuration.about": "五个版本，两个订阅者。其中三个版本在 C 断开期间发布，C 恢复连接后逐一收到。",
  "labstory.monitoring": "用租约监控",
  "labstory.monitoring.about": "A 丢了一次心跳：键随租约消失，观察者看到了。",
  "lab.note.registers-again": "TTL 为 0 表示注册已失效，因此服务重新注册。",
};
