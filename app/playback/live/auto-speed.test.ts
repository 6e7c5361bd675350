import { afterEach, describe, expect, it } from "vitest";
import { DEFAULT_CONFIG, type Highlight, MS, SECOND } from "../../../engine/index.ts";
import { forgetRunState, patchRunState, readRunState } from "../store/run-state.ts";
import { etcdMirror } from "../store/testing.ts";
import { AutoSpeed } from "./auto-speed.ts";
import type { EngineConnection } from "./connection.ts";

const RUN = "auto-speed";
const CONFIG = { ...DEFAULT_CONFIG, system: "etcd" } as const;

/** An event whose caption takes 5 s to read. */
const event = (what: string, ms: number) => ({ note: { what, at: ms * MS, process: "n2" }, seconds: 5 }) as Highlight;

/** A run whose messages take up to 10 ms, and in which the engine finds these events in turn. */
function runWith(events: readonly Highlight[]) {
  const view = etcdMirror({}, { network: { ...etcdMirror().network, latencyMax: 10 * MS } });
  patchRunState(RUN, { view, spec: { seed: 1, config: CONFIG } });
  const ahead = [...events];
  const coordinator = { nextHighlight: async () => ahead.shift() ?? null };
  const connection = { pending: 0, call: (ask: (engine: object) => unknown) => ask(coordinator) };
  const auto = new AutoSpeed(RUN, connection as unknown as EngineConnection);

  /** Plays until the plan ends. Each segment is its end in simulated ms, and its duration in seconds of playback. */
  async function play(): Promise<string> {
    let { at } = readRunState(RUN).view;
    auto.segmentAt(at);
    await Promise.resolve();
    connection.pending = 1;
    const played = [];
    for (let segment = auto.segmentAt(at); segment !== null; segment = auto.segmentAt(at)) {
      const seconds = Number(((segment.to - at) / SECOND / segment.speed).toFixed(2));
      played.push(`${segment.to / MS} in ${seconds} ${readRunState(RUN).speedChange ?? "normal"}`);
      at = segment.to;
    }
    connection.pending = 0;
    patchRunState(RUN, { view: { ...view, at } });
    return played.join(", ");
  }
  return { auto, play };
}

afterEach(() => forgetRunState(RUN));

describe("outside the whole stack", () => {
  it("rushes to an event, slows down before it, and stays slow while its caption is read", async () => {
    // A second covers six election timeouts of 150 ms, and the engine looks two seconds ahead.
    const first = event("elected", 910);
    const { play } = runWith([first]);
    expect(await play()).toBe("900 in 1 rushed, 910 in 0.6 slowed");
    expect(readRunState(RUN).highlight).toBeNull();
    expect(await play()).toBe("930 in 5 slowed, 2710 in 1.98 rushed");
    expect(readRunState(RUN).highlight).toBe(first.note);
  });

  it("gives a caption its whole time, even if the next event follows at once", async () => {
    const { play } = runWith([event("voted", 100), event("elected", 105)]);
    await play();
    expect(await play()).toBe("105 in 5 slowed");
  });
});

describe("a seek or a command", () => {
  it("discards the plan and the caption", async () => {
    const { auto, play } = runWith([event("expired", 100), event("granted", 140)]);
    await play();
    await play();
    auto.forget();
    expect(readRunState(RUN)).toMatchObject({ speedChange: null, highlight: null });
    expect(await play()).toBe("1940 in 2 rushed");
  });

  it("discards a look-ahead that was under way", async () => {
    const { auto } = runWith([event("expired", 100)]);
    auto.segmentAt(0);
    auto.forget();
    await Promise.resolve();
    expect(auto.segmentAt(0)).toBeNull();
  });
});
