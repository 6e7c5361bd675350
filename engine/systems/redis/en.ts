/** English of Redis in the Lab's form. */
export const enRedis = {
  "lab.field.replicas.redis":
    "By WAIT, for 1 s at most, as Redisson does by default. If fewer answer, the client gives up.",
  "lab.durable": "Each write on the disk first",
  "lab.durable.what": "appendonly yes, appendfsync always: a server that comes back has forgotten nothing.",
} as const;
