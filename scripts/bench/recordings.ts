/** Generates the runs that the page benchmarks open through a link. */
import { present } from "../../engine/base/assert.ts";
import { MS, SECOND } from "../../engine/base/units.ts";
import { DEFAULT_CONFIG, type RunConfig, type RunSpec } from "../../engine/run/config.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import type { LinkQuality, ProcessId, Recorded } from "../../engine/bus/command.ts";
import { recordOf } from "../../engine/story/record.ts";
import { clientIds } from "../../engine/systems/contract/cluster.ts";

/** A run as a link stores it. Commands after the position are executed when playback reaches them. */
export interface RecordedRun {
  readonly spec: RunSpec;
  readonly commands: readonly Recorded[];
  readonly n: number;
  readonly at: number;
  readonly hash: string;
  readonly note: string;
}

export async function makeRecording(name: string): Promise<RecordedRun> {
  if (name === "crowded") return await crowded();
  if (name === "busy") return await busy();
  if (name === "contending") return await contending("fifty-herd");
  // Only a lock on etcd has the three layers of the whole stack.
  if (name === "queued") return await contending("fifty-fair");
  if (name === "keys") return await manyKeys();
  throw new Error(`Unknown recording: ${name}`);
}

/** A link holds at most 10,000 commands, and some are needed for the network settings. */
const WRITES = 9_900;
const BURST = 100;
const LATENCY: LinkQuality = {
  latencyMin: 1 * MS,
  latencyMax: 3 * MS,
  lossPerMillion: 0,
  duplicatePerMillion: 0,
  reorderPerMillion: 0,
};

/** Nine members with about 10,000 log entries, and a latency so high that hundreds of messages are in flight. */
async function crowded(): Promise<RecordedRun> {
  const config: RunConfig = {
    ...DEFAULT_CONFIG,
    members: 9,
    timing: "wide",
    checkQuorum: false,
    network: LATENCY,
    disk: { ...DEFAULT_CONFIG.disk, fsyncMin: 500, fsyncMax: 1_000 },
  };
  const run = new Run({ seed: 7, config });
  await run.advance(2 * SECOND);
  await writeAll(run, WRITES);
  // The latency rises gradually, so that heartbeats keep arriving and the leader is not replaced.
  for (let extra = 20 * MS; extra <= 1_700 * MS; extra += 20 * MS) {
    const quality = { ...LATENCY, latencyMin: extra, latencyMax: extra + 20 * MS };
    present(run.command({ type: "network", quality }) === null ? quality : null, "latency can be set");
    await run.advance(run.position.at + 60 * MS);
  }
  await run.advance(run.position.at + 4 * SECOND);
  const { delta, members } = stateOf(run);
  const { n, at } = run.position;
  const last = Math.max(...members.map(({ lastIndex }) => lastIndex));
  const leaders = members.filter(({ role }) => role === "leader").length;
  const cells = Object.values(delta.logs ?? {}).reduce((sum, log) => sum + log.cells.length, 0);
  const note = `${delta.flights?.length} messages in flight, ${cells} log cells held, last index ${last}, ${leaders} leader`;
  return { spec: run.spec, commands: run.commands, n, at, hash: run.hash, note };
}

/** Five members under continuous writes: bursts of the largest size a client accepts, as many as fit in a link. */
async function busy(): Promise<RecordedRun> {
  const run = new Run({ seed: 7, config: DEFAULT_CONFIG });
  await run.advance(2 * SECOND);
  const { n, at } = run.position;
  const { hash } = run;
  await writeAll(run, WRITES);
  const note = `${run.commands.length} writes over ${Math.round(run.position.at / SECOND)} virtual s`;
  return { spec: run.spec, commands: run.commands, n, at, hash, note };
}

/** The view opens this long before a lock story's first client starts. */
const LEAD = 300 * MS;

/** Fifty clients contend for one lock within seconds. The view opens before they start. */
async function contending(story: "fifty-herd" | "fifty-fair"): Promise<RecordedRun> {
  const { spec, commands } = recordOf(story);
  const lab = present(spec.config.lab, "the story's lab");
  const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
  await run.advance(lab.warmUp - LEAD);
  const { n, at } = run.position;
  const note = `${lab.clients.length} clients of one ${lab.system} lock, from ${LEAD / MS} ms before the first comes`;
  return { spec, commands, n, at, hash: run.hash, note };
}

const KEYS = 10_000;
const KEYS_PER_LINE = 20;
/** Long enough for the console to finish a line. */
const LINE_TAKES = 2 * SECOND;

/** The etcd sandbox with 10,000 keys. After its position, the console adds ten more keys a second. */
async function manyKeys(): Promise<RecordedRun> {
  const etcd = { console: true, services: true };
  const config: RunConfig = { ...DEFAULT_CONFIG, system: "etcd", members: 3, timing: "etcd", clients: 0, etcd };
  const run = new Run({ seed: 7, config }, [], undefined, ALL_SYSTEMS);
  await run.advance(5 * SECOND);
  const putKeys = async (from: number, to: number): Promise<void> => {
    for (let first = from; first < to; first += KEYS_PER_LINE) {
      const text = Array.from({ length: KEYS_PER_LINE }, (_, i) => `etcdctl put /load/${first + i} v`).join("; ");
      const refusal = run.command({ type: "console", client: "c1" as ProcessId, input: { do: "line", text } });
      present(refusal === null ? text : null, "the console accepts the line");
      await run.advance(run.position.at + LINE_TAKES);
    }
  };
  await putKeys(0, KEYS);
  const { n, at } = run.position;
  const { hash } = run;
  await putKeys(KEYS, KEYS + 400);
  return { spec: run.spec, commands: run.commands, n, at, hash, note: `${KEYS} keys, and more being written` };
}

/** All writes of a burst share one timestamp, so the link compresses well. */
async function writeAll(run: Run, writes: number): Promise<void> {
  const client: ProcessId = present(clientIds(run.spec.config)[0], "a client");
  for (let written = 0; written < writes; written += BURST) {
    for (let i = 0; i < BURST; i += 1) run.command({ type: "write", client, member: null, value: "v" });
    const before = run.position.at;
    // Wait for this burst to complete before the next one.
    do {
      await run.advance(run.position.at + 200 * MS);
      if (run.position.at - before > 60 * SECOND) throw new Error("the client is stuck");
    } while (stateOf(run).clients.some(({ step }) => step !== "idle"));
  }
}

/** Returns the full state. Seeking to the current position makes the next delta a keyframe. */
function stateOf(run: Run) {
  run.seek(run.position.at);
  const delta = run.delta();
  return { delta, members: delta.members ?? [], clients: delta.clients ?? [] };
}
