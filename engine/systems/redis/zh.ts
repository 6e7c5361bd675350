/** Chinese of Redis in the Lab's form. */
export const zhRedis = {
  "lab.field.replicas.redis": "用 WAIT 最多等待 1 秒，与 Redisson 的默认做法相同。应答的副本不够，客户端就放弃。",
  "lab.durable": "每次写入先落盘",
  "lab.durable.what": "appendonly yes、appendfsync always：重启的服务器什么也不会忘。",
};
