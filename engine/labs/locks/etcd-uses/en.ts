export const EN = {
  "lab.system.etcd-uses": "etcd: services, configuration, monitoring",
  "lock.name.etcd-uses": "Service discovery",
  "lock.hint.etcd-uses": "etcd leases and watches",
  "lab.system.etcd-uses.about": "Uses of leases and watches other than locks.",
  "lock.none.etcd-uses": "No lock: these clients register, publish and watch",
  "lab.duty.etcd-uses": "renew, register again when the lease is gone",
  "lab.variant.etcd-uses.follower": "follows",
  "lab.variant.etcd-uses.publisher": "publishes",
  "lab.compare.discovery": "A service loses its lease",
  "labstory.discovery-published": "A service drops out of the registry",
  "labstory.discovery-published.about":
    "A is isolated for 40 s with a TTL of 30 s. It keeps serving, but never registers again.",
  "labstory.discovery-mended": "A service registers again",
  "labstory.discovery-mended.about":
    "A is isolated for 40 s with a TTL of 30 s. A response with TTL 0 makes it register with a new lease.",
  "labstory.configuration": "A configuration is published",
  "labstory.configuration.about":
    "Five versions, two subscribers. C is isolated during three of them, and receives each afterwards.",
  "labstory.monitoring": "Monitoring by lease",
  "labstory.monitoring.about":
    "One of A’s heartbeats is lost. Its key expires with the lease, and the watcher sees that.",
  "lab.note.registers-again": "TTL 0 means that the registration is gone, so the service registers again.",
};
