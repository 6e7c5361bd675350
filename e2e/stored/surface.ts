/** Ids and paths that published URLs, embeds and stored runs contain. None may be removed or renamed. */
import { readFileSync } from "node:fs";

export const words = (text: string): string[] => text.trim().split(/\s+/);

export const linesOf = (path: string): string[] =>
  readFileSync(new URL(path, import.meta.url), "utf8")
    .trim()
    .split(/\r?\n/);

export const STORY_IDS = [...linesOf("./engine-8/story-ids.txt"), "fence-the-read three-clients-counter"].flatMap(
  words,
);

/** The values of the parameter `program`. */
export const PROGRAM_IDS = words(`
  etcd-fair-published etcd-fair-mended etcd-fair-guarded etcd-fair-herd etcd-fair-published-noting
  etcd-fair-mended-noting etcd-txn-published etcd-txn-retry etcd-txn-watch etcd-mutex-3.4 etcd-mutex-3.5
  etcd-mutex-service etcd-election-published etcd-election-mended etcd-uses-published etcd-uses-mended
  etcd-uses-publisher zookeeper-published zookeeper-mended zookeeper-herd zookeeper-no-rewatch zookeeper-by-text
  zookeeper-expired-only zookeeper-takes-found zookeeper-asks-owner zookeeper-container zookeeper-czxid
  redis-timestamp-published redis-timestamp-mended redis-timestamp-if-live redis-token-published redis-token-counted
  redisson-watchdog redisson-lease-time redisson-fair redisson-fenced redlock-published pg-row-published
  pg-row-autocommit pg-row-mended pg-advisory-published pg-advisory-xact pg-advisory-mended pg-table-published
  pg-table-mended optimistic-published pg-version-published pg-version-unchecked pg-version-mended
  kube-lease-published kube-lease-carries-on kube-lease-fenced
`);

export const COMPARISON_IDS = words(`
  abandoned clock-jumps clocks closed-channel container cut-off cut-off-zookeeper disconnected discovery
  event-before-latch expired-candidate expired-waiter failover fifty foreign-key ghost holder-dies holder-ends
  kube-cut-off late-release late-renewal late-unlock leader-changes leader-dies long-lease loser-overwrites
  lost-heartbeat lost-heartbeat-each lost-place lost-reply majority-forgets missed-delete neighbour no-lock
  noted-in-key old-leader old-session overflow pause pause-check pool power-cut redisson-failover redisson-waiters
  servers-away session-lost silent-holder three-clients timed-out timer two-mutexes waiter-dies
`);

export const COMMAND_TYPES = words(`
  crash restart pause resume spawn retire panic write read console hold-back step-client fence partition cut mend
  heal network link disk wipe corrupt clock hold release drop duplicate transfer snapshot settings membership
  outside
`);

/** Embeds and talks address scenes by number. */
export const SCENE_COUNTS = {
  "pause-open-write": 8,
  "fencing-token": 7,
  "first-election": 6,
  "crash-the-leader": 5,
  minority: 8,
  "split-vote": 6,
  "vote-refused": 6,
  "log-repair": 7,
  "figure-8": 7,
  "pre-vote": 6,
  "stale-read": 6,
  "one-put": 6,
  revisions: 6,
  "lease-and-leader": 8,
  watch: 6,
  lease: 7,
  "fair-lock": 8,
  "transaction-lock": 7,
  "thundering-herd": 7,
  "redis-lock": 8,
  "version-column": 6,
  "service-discovery": 7,
  "failure-detection": 7,
  "job-election": 7,
  "postgres-pool": 8,
  "postgres-row-lock": 8,
  "postgres-lock-table": 5,
  "postgres-version": 6,
  "redisson-watchdog": 8,
  "redisson-replica": 7,
  "kubernetes-lease": 8,
  "fence-the-read": 7,
};

const POSTERS = ["en", "zh-CN"].flatMap((lang) =>
  words("light dark light.narrow dark.narrow").map((style) => `poster.${lang}.${style}.svg`),
);

export const SITE_PATHS = [
  "",
  ...words("index.html embed.html talk.html lockstep.js lockstep-reveal.js stories/ compare/ 404.html"),
  ...words("player.html LICENSES.txt sdk/react.js"),
  ...words("embed element reveal protocol").map((name) => `sdk/${name}.js`),
  ...words("article mdx vitepress deck sdk").map((name) => `examples/${name}/`),
  ...COMPARISON_IDS.map((id) => `compare/${id}/`),
  ...STORY_IDS.flatMap((id) => ["", "zh.html", ...POSTERS].map((file) => `story/${id}/${file}`)),
];
