/** English of Redis in the Lab's form. */
export const enRedis = {
  "lab.field.replicas.redis":
    "Uses WAIT with a 1 s timeout, as Redisson does by default. If fewer replicas confirm, the client gives up.",
  "lab.durable": "Fsync every write",
  "lab.durable.what": "appendonly yes, appendfsync always: a restarted server has lost nothing.",
} as const;
