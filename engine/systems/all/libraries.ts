/** The client libraries that a user's program can import. */

export const LIBRARIES = ["etcd3", "ioredis", "redis-semaphore", "redlock"] as const;
export type Library = (typeof LIBRARIES)[number];

/** The libraries that a program may import. It needs no compiler, so a host can tell what to load. */
export const librariesIn = (text: string): Library[] => LIBRARIES.filter((name) => text.includes(name));
