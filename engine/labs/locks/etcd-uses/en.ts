export const EN = {
  "lab.system.etcd-uses": "etcd: services, configuration, monitoring",
  "lab.system.etcd-uses.about": "What leases and watches are for besides locks.",
  "lock.none.etcd-uses": "No lock: these register, publish and follow",
  "lab.duty.etcd-uses": "renew, register again when the lease is gone",
  "lab.variant.etcd-uses.follower": "follows",
  "lab.variant.etcd-uses.publisher": "publishes",
  "lab.compare.discovery": "A service loses its lease",
  "labstory.discovery-published": "A service that nobody finds any more",
  "labstory.discovery-published.about":
    "A is cut off for 40 s with a lease of 30 s. It serves on, and is not registered again.",
  "labstory.discovery-mended": "A service registers again",
  "labstory.discovery-mended.about":
    "A is cut off for 40 s with a lease of 30 s. TTL 0 tells it: it comes back with a new lease.",
  "labstory.configuration": "A configuration is published",
  "labstory.configuration.about":
    "Five versions, two subscribers. C is cut off during three of them, and is told of each afterwards.",
  "labstory.monitoring": "Monitoring by lease",
  "labstory.monitoring.about": "One heartbeat of A is lost: its key goes with the lease, and the watcher sees it.",
  "lab.note.registers-again": "TTL 0 means that nobody finds it any more: it registers anew.",
};
