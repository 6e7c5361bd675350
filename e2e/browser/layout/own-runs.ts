/** Runs that no script describes, with the extremes that a story's stage and its exported images have to cope with. */
import { decodeLink, encodeLink } from "../../../app/shared/link/link.ts";
import type { Annotation } from "../../../engine/api/annotate.ts";
import { present } from "../../../engine/base/assert.ts";
import { inMicros, SECOND } from "../../../engine/base/units.ts";
import type { RunSpec } from "../../../engine/run/config.ts";
import {
  atMs,
  C1,
  C2,
  cluster,
  crash,
  heal,
  partition,
  type StoryCommand,
  write,
} from "../../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";
import { stepsOf } from "../../../engine/story/cases.ts";
import { recordingAt } from "../../../engine/story/record-replay.ts";
import { ETCD, etcdctl } from "../../../engine/story/scripts/etcd/parts.ts";
import { linkNamed } from "../../stored/corpus.ts";

const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
const n = (number: number) => `n${number}` as ProcessId;

/** @param seconds the run's length after any warm-up. The commands' times count from there too. */
function run(spec: RunSpec, commands: readonly StoryCommand[], seconds: number, story: Annotation = {}) {
  const startsAt = spec.config.lab?.warmUp ?? 0;
  const plot = { spec, startsAt, steps: stepsOf(commands), endsAt: seconds };
  return { ...recordingAt(ALL_SYSTEMS, plot, [], inMicros(seconds)), story };
}

export async function playUrl(shared: Parameters<typeof encodeLink>[0], lang = "en"): Promise<string> {
  const link = await encodeLink(shared);
  if (!link.ok) throw new Error(`The run does not fit a link (${link.problem.why}).`);
  return `/?play&lang=${lang}#${link.value}`;
}

export function releasedRun(name: string) {
  const link = decodeLink(linkNamed(name).address);
  if (!link.ok) throw new Error(`${name} does not open.`);
  return link.value;
}

/** The lock of a released link, with another number of clients or servers. */
export function lockRun(name: string, clients: number, highlights: readonly string[] = [], servers?: number) {
  const { seed, config } = releasedRun(name).spec;
  const old = present(config.lab, "a lock");
  const all = range(clients).map((i) => present(old.clients[i % old.clients.length], "a client"));
  const lab = { ...old, clients: all, servers: servers ?? old.servers };
  const pause = atMs(1_500, { type: "pause", process: C1 });
  return run(
    { seed, config: { ...config, members: servers ?? config.members, lab } },
    [pause],
    5,
    pointingAt(highlights, 2),
  );
}

function pointingAt(highlights: readonly string[], from: number, step = 0.2): Annotation {
  return {
    captions: highlights.map((highlight, i) => ({ at: from + step * i, heading: `See ${highlight}.`, highlight })),
  };
}

/** `count` writes in `seconds`, during the last tenth of which a follower is down. */
export function busyRun(count: number, seconds: number) {
  const writes = range(count).map((i) => write(1_000 + (i * (seconds - 2) * 1_000) / count, `order-${i}`, null));
  const commands = [...writes, crash(seconds * 900, n(2))].toSorted((a, b) => a.at - b.at);
  return run(cluster(7, { members: 5 }), commands, seconds);
}

/** The etcd sandbox's console is its last client. */
const typed = (ms: number, text: string): StoryCommand =>
  atMs(ms, { type: "console", client: C2, input: { do: "line", text } });

const LEASE_PREFIX = "349800010000000";
const HOSTILE = `'</text><script>alert(1)</script>${"/very-long".repeat(12)}'`;

export const OWN_RUNS = {
  "one member": () => run(cluster(1, { members: 1 }), [], 1, pointingAt(["n1", "logs"], 0.6)),
  "nine members in three sides": () =>
    run(
      cluster(3, { members: 9 }),
      [
        write(600, "order-17", null),
        atMs(900, { type: "pause", process: n(9) }),
        partition(1_000, [n(1), n(4)], [n(2), n(3), n(5), n(6), n(8)], [n(7), n(9)]),
        write(1_800, "<b>&amp;</b>", n(2)),
        heal(2_500),
      ],
      3,
      pointingAt(["n2", "n4", "logs"], 0.8, 0.7),
    ),
  "membership change": () =>
    run(
      cluster(2, { snapshotEntries: 4 }),
      [
        ...range(9).map((i) => write(600 + 60 * i, `v${i}`, null)),
        atMs(1_500, {
          type: "membership",
          member: n(1),
          transition: "auto",
          steps: [{ operation: "add-voter", id: n(4) }],
        }),
        atMs(1_600, { type: "spawn", process: n(4) }),
        atMs(2_500, {
          type: "membership",
          member: n(1),
          transition: "auto",
          steps: [{ operation: "remove", id: n(2) }],
        }),
        atMs(3_200, { type: "retire", process: n(2) }),
      ],
      4,
      pointingAt(["n1", "n4", "logs"], 1.4, 1.1),
    ),
  "thousands of entries": () => busyRun(1_500, 60),
  "etcd workload": () => run(releasedRun("e8-etcd-console").spec, [], 12, pointingAt(["keys", "n2"], 8, 3)),
  "etcd workload and console": () =>
    run(
      releasedRun("e8-etcd-console").spec,
      [typed(4_000, `put ${HOSTILE} ${HOSTILE}`), typed(5_000, "lease grant 30"), typed(6_000, "put mode night")],
      9,
      pointingAt(["console", "keys"], 5.5, 2),
    ),
  "etcd leases and watches": () =>
    run(
      ETCD.spec,
      [
        ...range(3).map((i) => etcdctl(4_000 + 200 * i, `lease grant ${5 + 10 * i}`)),
        ...range(3).map((i) => etcdctl(5_000 + 200 * i, `put service/${i} up --lease=${LEASE_PREFIX}${i + 1}`)),
        etcdctl(6_000, "watch service/ --prefix"),
      ],
      11,
      pointingAt(["console", "keys"], 6.5, 4),
    ),
  "debugger steps": () =>
    run(
      releasedRun("e8-lock-etcd-mutex").spec,
      [
        atMs(0, { type: "hold-back", client: C1, on: true }),
        ...range(3).map((i) => atMs(500 + 500 * i, { type: "step-client", client: C1 })),
      ],
      4,
      pointingAt(["A", "B"], 0.4, 2),
    ),
  "etcd with only a read": () => run(ETCD.spec, [etcdctl(4_000, "get a")], ETCD.startsAt / SECOND + 1),
  "one client": () => lockRun("e8-lock-pg-table", 1, ["A", "n1", "lock", "file"]),
  "two clients and five servers": () => lockRun("e8-lock-etcd-mutex", 2, ["A", "n4", "lock", "file"], 5),
  "four clients": () => lockRun("e8-lock-zookeeper", 4, ["D", "n2", "lock", "file"]),
  "nine replicas": () => lockRun("e8-lock-redis-token", 2, ["A", "n9"], 9),
  "fifty clients": () => lockRun("e8-lock-redis-token", 50, ["AX", "n1", "lock", "file"]),
};
