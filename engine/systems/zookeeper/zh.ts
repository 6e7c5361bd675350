/** Chinese of ZooKeeper in the Lab's form. */
export const zhZooKeeper = {
  "lab.field.ttl.zookeeper": "Curator 请求 60 秒。tick 为常见的 2 秒时，服务器只授予 4 到 40 秒。",
};
