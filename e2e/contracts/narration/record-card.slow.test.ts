/** Compares the record card, which is derived from the trace, with what the simulated servers have in memory. */
import { describe, expect, it } from "vitest";
import { type RecordModel, recordModelAt, type RecordRow } from "../../../app/views/story/stage/record/record-model.ts";
import { clientName, type Command, type Micros, MS, type ProcessId, SECOND } from "../../../engine/index.ts";
import { type LabConfig, serverIds } from "../../../engine/labs/config.ts";
import { A, B, N1 } from "../../../engine/labs/cases/parts.ts";
import type { Plot, RecordedAction, Replay } from "../../../engine/api/replay.ts";
import { RunExecution } from "../../../engine/run/execution.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { ProcessClock } from "../../../engine/bus/clock.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { recordingAt, recordReplay } from "../../../engine/story/record-replay.ts";
import { cut } from "../../../engine/story/scripts/locks/parts.ts";
import { rowsOf, sessionsOf } from "../../../engine/systems/postgres/core/report.ts";
import type { PostgresServer } from "../../../engine/systems/postgres/core/server.ts";
import { instantFrom } from "../../../engine/systems/postgres/core/time.ts";
import type { RedisServer } from "../../../engine/systems/redis/core/server.ts";

interface Server<Memory> {
  readonly wall: Micros;
  /** The process's checkpoint. Null while it is down. */
  readonly memory: Memory | null;
}

type OwnerOf = (identity: string, suffix?: string) => string;
/** Returns the card's rows as they should read. */
type Reader<Memory> = (servers: Server<Memory>[], ownerOf: OwnerOf, lab: LabConfig) => string[];
type Postgres = ReturnType<PostgresServer["checkpoint"]>;

interface History {
  readonly appendOnly: readonly { readonly kv: { readonly value: string; readonly modRevision: number } }[];
  readonly length: number;
}

function serversOf(live: RunExecution, at: Micros): Server<never>[] {
  const servers = live.sim.state().processes.filter(({ id }) => id.startsWith("n"));
  return servers.map(({ id, state, clock }) => ({
    wall: new ProcessClock(clock).stamp(at).wall,
    memory: state === "crashed" ? null : (live.inline.get(id).checkpoint() as never),
  }));
}

const secondsBetween = (from: Micros, to: Micros): number => Math.round((to - from) / SECOND);

const lease: Reader<{ member: { service: { state: { mvcc: { history: History } } } } }> = (servers, ownerOf) => {
  const changes = servers.flatMap(({ memory }) => {
    const { appendOnly = [], length = 0 } = memory?.member.service.state.mvcc.history ?? {};
    return appendOnly.slice(0, length).map(({ kv }) => kv);
  });
  const newest = changes.toSorted((a, b) => a.modRevision - b.modRevision).at(-1);
  if (newest === undefined) return ["–", "–", "–", "–"];
  const { holderIdentity, leaseDurationSeconds, leaseTransitions } = JSON.parse(newest.value).spec;
  return [ownerOf(holderIdentity), newest.modRevision, leaseDurationSeconds, leaseTransitions].map(String);
};

/** A single server's copy is a list of fields, with a dash for each that is missing. */
function perServer<Memory>(
  servers: Server<Memory>[],
  { fields, absent }: { fields: number; absent: string },
  valuesIn: (memory: Memory, wall: Micros) => string[] | undefined,
): string[] {
  const copies = servers.map(({ memory, wall }) => (memory === null ? null : valuesIn(memory, wall)));
  if (servers.length === 1) return copies[0] ?? Array.from({ length: fields }, () => "–");
  return copies.map((copy) => (copy === null ? "is down" : (copy?.join(" ") ?? absent)));
}

const hash: Reader<ReturnType<RedisServer["checkpoint"]>> = (servers, ownerOf, { variant }) =>
  perServer(servers, { fields: variant === "fenced" ? 4 : 3, absent: "does not have it" }, (memory, wall) => {
    const keys = new Map(memory.executor.keyspace.databases).get(0);
    const { value, expireAt } = keys?.get("lock") ?? {};
    const counter = keys?.get("redisson_lock_token:{lock}")?.value;
    const token = counter?.type === "string" ? [counter.text] : [];
    if (value?.type !== "hash" || expireAt! * MS <= wall)
      return servers.length === 1 && token.length > 0 ? ["–", "–", "–", ...token] : undefined;
    const [field, count] = [...value.fields][0]!;
    const ttl = `${secondsBetween(wall, expireAt! * MS)} s`;
    return [ownerOf(field, "’s thread"), count, ttl, ...token];
  });

const tableRow: Reader<Postgres> = (servers, ownerOf) =>
  perServer(servers, { fields: 3, absent: "shows no such row" }, (memory, wall) => {
    const [, owner, until, token] = rowsOf(memory.changing.database)[0]?.values ?? [];
    if (!until) return undefined;
    const end = Number(instantFrom(until));
    return [owner ? ownerOf(owner) : "none", end > wall ? `in ${secondsBetween(wall, end)} s` : "expired", token!];
  });

const nameIn = (text: string): string => clientName(text.slice(0, 2));

const sessions: Reader<Postgres> = ([server]) => {
  if (!server?.memory) return [];
  const { changing, pool } = server.memory;
  return sessionsOf(changing.database, changing.clients, pool).map((session) => {
    const { pid, connection, isPooled, holds, waits, state } = session;
    const idle = isPooled ? "in the pool" : "its client is gone";
    const user = connection === null ? idle : `${isPooled ? "lent to" : "used by"} ${nameIn(connection)}`;
    const holders = [...new Set(holds.map(({ by }) => nameIn(by)))].join(" and ");
    const lock = holders ? `locked for ${holders}` : waits ? "waits for the lock" : "no lock";
    return `session ${pid} · ${user}: ${lock} ${state}`;
  });
};

const LESSONS: Record<string, Reader<never>> = {
  "kubernetes-lease": lease,
  "redisson-watchdog": hash,
  "redisson-replica": hash,
  "postgres-lock-table": tableRow,
  "postgres-pool": sessions,
  "postgres-row-lock": sessions,
};

const textOf = ({ cells }: RecordRow): string => cells.map(({ text }) => text).join(" ");

function shownIn({ rows }: RecordModel): string[] {
  if (!rows[0]?.isSession) return rows.map(textOf);
  const open = rows.filter(({ isSession, cells }) => isSession && cells.length > 0);
  return open.map((row) => `${row.label}: ${textOf(row)}`);
}

/** Names the client whose program had this identity, as that program reported it. */
function ownersIn(replay: Replay, at: Micros): OwnerOf {
  return (identity, suffix = "") => {
    const isOwn = (known: Readonly<Record<string, string>>): boolean =>
      [known["identity"], known["field"], known["name"]].includes(identity);
    const { id, variables } = replay.programs.find((program) => program.variables.some(([, known]) => isOwn(known)))!;
    const [, latest] = variables.findLast(([from, known]) => from <= at && Object.keys(known).length > 0)!;
    return isOwn(latest) ? clientName(id) + suffix : `an earlier ${clientName(id)}`;
  };
}

/** @returns the number of different cards that it has compared */
function compare(read: Reader<never>, plot: Plot, actions: readonly RecordedAction[]): number {
  const replay = recordReplay(ALL_SYSTEMS, plot, actions);
  const { commands } = recordingAt(ALL_SYSTEMS, plot, actions, 0);
  const timeScale = [{ from: 0, to: replay.endsAt, starts: 0, lasts: 10, scene: 0, speedChange: null }];
  const live = new RunExecution(plot.spec, null, ALL_SYSTEMS);
  const changes = replay.closeUp!.record!.flatMap(([at]) => [at - 1, at]);
  const grid = Array.from({ length: replay.endsAt / (700 * MS) }, (_, i) => i * 700 * MS);
  const seen = new Set<string>();
  for (const at of [...changes, ...grid].filter((time) => time >= 0).toSorted((a, b) => a - b)) {
    while (live.replayOne(commands, { n: Infinity, at: plot.startsAt + at, commands: Infinity }));
    const shown = shownIn(recordModelAt({ replay, timeScale, at }, "en")!);
    const stored = read(serversOf(live, plot.startsAt + at), ownersIn(replay, at), plot.spec.config.lab!);
    expect(shown, `at ${at} µs after ${JSON.stringify(actions)}`).toEqual(stored);
    seen.add(shown.join());
  }
  return seen.size;
}

const after = (seconds: number, command: Command): RecordedAction => ({ at: seconds * SECOND, command });

const faultsOn = (process: ProcessId, others: readonly ProcessId[]): RecordedAction[][] => [
  [after(2, { type: "crash", process }), after(5, { type: "restart", process })],
  [after(2, { type: "pause", process }), after(6, { type: "resume", process })],
  [after(2, cut(process, others)), after(6, { type: "heal" })],
  [after(2, { type: "clock", process, driftPpm: 500_000, jumpUs: 4 * SECOND })],
];

describe.each(Object.entries(LESSONS))("the record card of %s", (id, read) => {
  const story = NARRATED_STORIES.find((one) => one.id === id)!;

  it("has the servers' state in every chapter", () => {
    for (const plot of [story, ...Object.values(story.reruns!)]) expect(compare(read, plot, [])).toBeGreaterThan(2);
  });

  it.each([A, N1])("has it after a reader's fault on %s", (process) => {
    const others = [A, B, ...serverIds(story.spec.config.lab!)].filter((other) => other !== process);
    for (const actions of faultsOn(process, others)) expect(compare(read, story, actions)).toBeGreaterThan(1);
  });
});
