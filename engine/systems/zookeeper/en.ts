/** English of ZooKeeper in the Lab's form. */
export const enZooKeeper = {
  "lab.field.ttl.zookeeper": "Curator asks for 60 s. A server with the usual tick of 2 s grants between 4 and 40 s.",
} as const;
