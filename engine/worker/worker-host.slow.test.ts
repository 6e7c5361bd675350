/** Runs every system through `WorkerHost` and fake workers that exchange only copies. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { SECOND } from "../base/units.ts";
import { LAB_CASES } from "../labs/all-cases.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../run/config.ts";
import { labRunConfig } from "../run/labs.ts";
import { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { ProcessId, Recorded } from "../bus/command.ts";
import { runLabCase } from "../verify/lab-case.ts";
import { runProcessThread, type ThreadScope } from "./process-thread.ts";
import { WorkerHost } from "./worker-host.ts";

/** A fake worker in this thread. Messages are copied and delivered asynchronously. */
function makeWorker(): Worker {
  const worker = { onmessage: null, onerror: null } as unknown as Worker;
  const scope = {
    onmessage: null,
    postMessage: (data) => later(() => worker.onmessage?.({ data } as MessageEvent), data),
  } as ThreadScope;
  let ended = false;
  const later = (take: () => void, data: unknown): void => {
    structuredClone(data); // throws where a worker would
    queueMicrotask(() => {
      if (!ended) take();
    });
  };
  runProcessThread(scope, ALL_SYSTEMS.build);
  worker.postMessage = (data: unknown) => {
    const copy: unknown = structuredClone(data);
    later(() => scope.onmessage?.({ data: copy } as MessageEvent), null);
  };
  worker.terminate = () => {
    ended = true;
  };
  return worker;
}

const hosts: WorkerHost[] = [];
function newHost(): WorkerHost {
  const host = new WorkerHost(makeWorker, ALL_SYSTEMS.build);
  hosts.push(host);
  return host;
}
afterEach(() => {
  for (const host of hosts.splice(0)) host.end();
});

interface Recording {
  readonly spec: RunSpec;
  readonly commands: readonly Recorded[];
  readonly end: number;
}

function ofStory(id: string): Recording {
  const story = LAB_CASES.find((one) => one.id === id);
  if (story === undefined) throw new Error(`no story ${id}`);
  const spec = { seed: story.seed, config: labRunConfig(story.lab) };
  return { spec, commands: runLabCase(story).commands, end: story.lab.warmUp + story.endsAt * SECOND };
}

/** A member that crashes and comes back while clients ask for this and that. */
async function ofEtcd(): Promise<Recording> {
  const config = { ...DEFAULT_CONFIG, system: "etcd" as const, timing: "etcd" as const, members: 3 };
  const run = new Run({ seed: 5, config }, [], undefined, ALL_SYSTEMS);
  const process = "n1" as ProcessId;
  for (const [at, type] of [
    [4, "crash"],
    [6, "restart"],
    [8, "pause"],
    [9, "resume"],
  ] as const) {
    await run.advance(at * SECOND);
    run.command({ type, process });
  }
  return { spec: run.spec, commands: run.commands, end: 15 * SECOND };
}

describe("a run with its processes in workers", () => {
  it.each([
    ["etcd", ofEtcd],
    ["fair lock", () => ofStory("waiter-dies-mended")],
    ["ZooKeeper", () => ofStory("three-clients-zookeeper")],
    ["Redis", () => ofStory("pause-open-write")],
    ["Redis, a failover", () => ofStory("failover-forgets")],
  ] as const)(
    "%s: is the same run, although it moves between hosts and is checkpointed along the way",
    async (_name, make) => {
      const { spec, commands, end } = await make();
      const here = new Run(spec, commands, 300, ALL_SYSTEMS);
      await here.advance(end);
      const there = new Run(spec, commands, 300, ALL_SYSTEMS);
      const host = newHost();
      for (const [i, part] of [0.2, 0.45, 0.7, 0.85, 1].entries()) {
        if (i % 2 === 0) there.moveTo(host);
        else await there.moveHere();
        await there.advance(Math.floor(end * part));
      }
      expect(there.hash).toBe(here.hash);
      expect(there.keyframe()).toEqual(here.keyframe());
      // A checkpoint that was taken there is as good as one that was taken here.
      await there.moveHere();
      there.seek(Math.floor(end * 0.6));
      await there.advance(end);
      expect(there.hash).toBe(here.hash);
    },
  );
});

describe("worker availability", () => {
  afterEach(() => void vi.useRealTimers());

  /** A worker that does not respond until the test lets it. */
  class Silent {
    onmessage: ((event: Pick<MessageEvent, "data">) => void) | null = null;
    onerror: ((event: Pick<ErrorEvent, "message" | "preventDefault">) => void) | null = null;
    readonly calls: number[] = [];
    postMessage = ({ call }: { readonly call: number }): void => void this.calls.push(call);
    terminate = (): void => undefined;
  }

  async function warmed(): Promise<{ readonly workers: readonly Silent[]; readonly up: () => boolean | null }> {
    vi.useFakeTimers();
    const workers: Silent[] = [];
    const host = new WorkerHost(() => {
      const worker = new Silent();
      workers.push(worker);
      return worker as unknown as Worker;
    }, ALL_SYSTEMS.build);
    hosts.push(host);
    let up: boolean | null = null;
    void host.warm(3).then((answer) => {
      up = answer;
    });
    await vi.advanceTimersByTimeAsync(600_000);
    return { workers, up: () => up };
  }

  it("waits for workers that start slowly", async () => {
    const { workers, up } = await warmed();
    expect([workers.length, up()]).toStrictEqual([3, null]);
    for (const { onmessage, calls } of workers) onmessage?.({ data: { type: "hello", call: calls[0] } });
    await vi.advanceTimersByTimeAsync(0);
    expect(up()).toBe(true);
  });

  it("reports none when the browser refuses to create one", async () => {
    const { workers, up } = await warmed();
    for (const { onerror } of workers) onerror?.({ message: "", preventDefault: () => undefined });
    await vi.advanceTimersByTimeAsync(0);
    expect(up()).toBe(false);
  });
});
