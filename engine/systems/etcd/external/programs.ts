/** Tracks the external clients that are connected through the gateway, and their recent requests. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import type * as m from "../core/api/messages.ts";
import { isStream, withoutService } from "../core/api/methods.ts";
import type { RelayEvent } from "../core/client/relay.ts";
import { shortText } from "../key-text.ts";
import type { ExternalRequest, ProgramView } from "./view.ts";

type Counter = "waiting" | "streams";

interface Connection {
  readonly member: ProcessId;
  readonly calls: Map<number, Counter>;
}

export interface ProgramsState {
  readonly programs: readonly ProgramView[];
  readonly lines: ReadonlyMap<number, Connection>;
}

const ASKED_SHOWN = 6;
const ABOUT_SHOWN = 40;

export class Programs {
  readonly kept: TrackedMap<ProcessId, ProgramView>;
  readonly #connections: Map<number, Connection>;

  constructor({ programs, lines }: ProgramsState = { programs: [], lines: new Map() }) {
    this.kept = new TrackedMap(programs);
    this.#connections = copyOf(lines);
  }

  /** The open connections of all programs. */
  get connections(): number[] {
    return [...this.#connections.keys()];
  }

  add(id: ProcessId, at: Micros, event: RelayEvent): void {
    if (event.type === "outside-opened") return this.#onOpen(id, event);
    const [program, conn] = [this.kept.get(id), this.#connections.get(event.connection)];
    if (program === undefined || conn === undefined) return;
    this.kept.put(applyEvent(program, conn, at, event));
    if (event.type === "outside-closed") this.#connections.delete(event.connection);
  }

  state(): ProgramsState {
    return { programs: this.kept.all(), lines: copyOf(this.#connections) };
  }

  #onOpen(id: ProcessId, { connection, member, name: program }: RelayEvent & { type: "outside-opened" }): void {
    this.#connections.set(connection, { member, calls: new Map() });
    const known = this.kept.get(id);
    if (known !== undefined && (known.program === program || known.connections > 0))
      return this.kept.put({ ...known, connections: known.connections + 1 });
    let name = program;
    for (let n = 2; this.kept.all().some((other) => other.name === name); n += 1) name = `${program} ${n}`;
    this.kept.put({ id, program, name, agent: "", connections: 1, member, waiting: 0, streams: 0, asked: [] });
  }
}

function applyEvent(program: ProgramView, conn: Connection, at: Micros, event: RelayEvent): ProgramView {
  const ended = (of: ProgramView, call: number): ProgramView => {
    const counter = conn.calls.get(call);
    conn.calls.delete(call);
    return counter === undefined ? of : { ...of, [counter]: of[counter] - 1 };
  };
  switch (event.type) {
    case "outside-agent":
      return { ...program, agent: event.agent };
    case "outside-asked":
      return applyRequest(program, conn, at, event);
    case "outside-heard":
      return event.frame.type === "message" ? program : ended(program, event.frame.call);
    case "outside-cancelled":
      return ended(program, event.call);
    case "outside-closed":
      return { ...[...conn.calls.keys()].reduce(ended, program), connections: program.connections - 1 };
    default:
      return program;
  }
}

function applyRequest(
  program: ProgramView,
  { member, calls }: Connection,
  at: Micros,
  { call, method, body }: RelayEvent & { type: "outside-asked" },
): ProgramView {
  const counter = isStream(method) ? "streams" : "waiting";
  const open = program[counter] + (calls.has(call) ? 0 : 1);
  calls.set(call, counter);
  const n = (program.asked.at(-1)?.n ?? 0) + 1;
  const asked = [...program.asked, { n, at, method: withoutService(method), about: requestSubject(body) }];
  // Drop repeated requests first, or renewals would push out the request that took the lock.
  const repeated = asked.findIndex((one, i) => asked.findLastIndex((other) => isSame(one, other)) > i);
  if (asked.length > ASKED_SHOWN) asked.splice(Math.max(0, repeated), 1);
  return { ...program, member, [counter]: open, asked };
}

function isSame(one: ExternalRequest, other: ExternalRequest): boolean {
  return one.method === other.method && one.about === other.about;
}

function requestSubject(body: Partial<m.LeaderKey & m.TxnRequest & m.WatchRequest & m.LeaseGrantRequest>): string {
  if (body.ttl !== undefined) return `${body.ttl} s`;
  return shortText(body.key ?? body.name ?? body.compare?.[0]?.key ?? body.createRequest?.key ?? "", ABOUT_SHOWN);
}

function copyOf(lines: ReadonlyMap<number, Connection>): Map<number, Connection> {
  return new Map(Array.from(lines, ([n, { member, calls }]) => [n, { member, calls: new Map(calls) }]));
}
