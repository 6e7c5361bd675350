/** A gateway session on a manual clock, for tests. Client `n` is named A, B or C and uses connection `n`. */
import * as v from "valibot";
import { readFaults } from "../../gateway/faults/file.ts";
import { HeadlessRun } from "../../gateway/headless-run.ts";
import type { RunNotice } from "../../gateway/notices.ts";
import type { GatewayOutput } from "../../gateway/protocol.ts";
import { GatewaySession, type SessionRun } from "../../gateway/session.ts";
import { gatewaySpec } from "../../gateway/spec.ts";
import type { RunLimits, RunToShare } from "../../scenario/run-file.ts";
import { Run } from "../../scenario/run.ts";
import { ALL_SYSTEMS } from "../../scenario/systems.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { OutsideInput } from "../../sim/commands/outside.ts";
import { CommandSchema } from "../../sim/commands/schema.ts";
import type { LeaseId } from "../../systems/etcd/core/api/ids.ts";
import * as m from "../../systems/etcd/core/api/messages.ts";
import { type AnyMethod, isStream, type RequestOf } from "../../systems/etcd/core/api/methods.ts";
import { create } from "../../systems/etcd/core/api/proto.ts";
import { bytesOf } from "./client.ts";

export const SPEC = gatewaySpec(7, [1, 2, 3]);
export const lease = (n: number): LeaseId => String(n) as LeaseId;

export class TestSession<R extends SessionRun> {
  ms = 0;
  calls = 0;
  readonly received: GatewayOutput[] = [];
  readonly clientsWithInheritedFault: string[] = [];
  readonly run: R;
  readonly session: GatewaySession;

  constructor(run: R) {
    this.run = run;
    this.session = new GatewaySession(
      run,
      () => this.ms,
      (name) => this.clientsWithInheritedFault.push(name),
    );
  }

  /** The client slots that the session last reported as faulted, which new connections avoid. */
  get faulted(): readonly string[] {
    return this.received.findLast((one) => one.is === "faulted")?.slots ?? [];
  }

  async pass(ms: number): Promise<void> {
    for (const end = this.ms + ms; this.ms < end; this.ms += 20) this.received.push(...(await this.session.turn()));
  }

  async sendInput(input: OutsideInput & { connection: number }, slot = input.connection): Promise<void> {
    this.session.receive([{ type: "outside", client: `p${slot}` as ProcessId, input }]);
    await this.pass(40);
  }

  open(connection: number, to = "n1"): Promise<void> {
    return this.sendInput({
      do: "open",
      connection,
      to: to as ProcessId,
      name: " ABC".charAt(connection),
      instance: connection,
    });
  }

  /** @returns the bytes of the response, if it has arrived */
  async send(connection: number, method: AnyMethod, bytes: string, token: string | null = null): Promise<string> {
    const call = (this.calls += 1);
    await this.sendInput({
      bytes: isStream(method) ? null : bytes,
      do: "call",
      connection,
      call,
      method,
      token,
      hasLeader: false,
    });
    if (isStream(method)) await this.sendInput({ do: "send", connection, call, bytes });
    return this.received.flatMap((one) => (one.is === "message" && one.call === call ? [one.bytes] : [])).join("");
  }

  ask<Method extends AnyMethod>(
    n: number,
    method: Method,
    fields: Partial<RequestOf<Method>>,
    token?: string,
  ): Promise<string> {
    return this.send(n, method, bytesOf(method, fields), token);
  }

  putIf(n: number, compare: Partial<m.Compare>, put: Partial<m.PutRequest>): Promise<string> {
    const success = [create(m.RequestOp, { requestPut: create(m.PutRequest, put) })];
    return this.ask(n, "KV/Txn", { compare: [create(m.Compare, compare)], success });
  }

  /** Through the Lock service. The key is `job/n`. */
  async lock(n: number, ttl: number): Promise<void> {
    await this.ask(n, "Lease/LeaseGrant", { id: lease(n), ttl });
    await this.ask(n, "Lock/Lock", { name: "job", lease: lease(n) });
  }

  /** A single-key lock. */
  async tryLock(n: number, key: string, ttl = 60): Promise<void> {
    await this.ask(n, "Lease/LeaseGrant", { id: lease(n), ttl });
    await this.putIf(n, { key, target: "CREATE", createRevision: 0 }, { key, lease: lease(n) });
  }
}

/** A headless run with a leader, to which A and B have connected. */
export async function headless(
  faults = "",
  limits?: RunLimits,
): Promise<TestSession<HeadlessRun> & { notices: RunNotice[] }> {
  const notices: RunNotice[] = [];
  const onNotice = (notice: RunNotice): void => void notices.push(notice);
  const run = new HeadlessRun(ALL_SYSTEMS, SPEC, { faults: readFaults(faults, SPEC.config), onNotice, limits });
  run.warmUp();
  const test = Object.assign(new TestSession(run), { notices });
  await test.pass(1_000);
  for (const n of [1, 2]) await test.open(n);
  return test;
}

/** Replays a record as the page does after reading it from a file. */
export function replayed({ spec, commands, n, at }: RunToShare, checkpointEvents?: number): Run {
  const read = commands.map((one) => ({ ...one, command: v.parse(CommandSchema, one.command) }));
  const run = new Run(spec, read, checkpointEvents, ALL_SYSTEMS);
  run.replay(n, at);
  return run;
}
