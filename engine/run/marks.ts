/**
 * Identifies messages independently of their ids. An id is valid only in the run that assigned it, but a mark such as
 * "the second Heartbeat from n1 to n2 after the third command" still works when the engine or an earlier command
 * changes (see `rerun.ts`).
 */
import { assert } from "../base/assert.ts";
import type { Command, LinkEnds, MessageId, ProcessId, Recorded } from "../bus/command.ts";
import type { TraceEvent, SimulatorEvent } from "../bus/events.ts";
import { InlineHost } from "../bus/host.ts";
import { Simulator } from "../bus/simulator.ts";
import type { RunSpec } from "./config.ts";
import type { SystemRegistry } from "./registry.ts";

export interface MessageSignature extends LinkEnds {
  /** The message's `type`. Links store it, so renaming a message type breaks their marks. */
  readonly kind: string;
}

export interface MessageMark extends MessageSignature {
  /** Number of commands executed before the message was sent. */
  readonly after: number;
  /** Its ordinal, from 1, among messages with the same ends and kind since the last of those commands. */
  readonly count: number;
}

export interface Marked extends Recorded {
  /** Identifies the message that the command targets. */
  readonly mark?: MessageMark;
}

export type Sent = SimulatorEvent & { readonly type: "sent" };

/** The id of the message that the command targets, or null. */
export function messageIn(command: Command): MessageId | null {
  return "message" in command && typeof command.message === "number" ? command.message : null;
}

export function signatureOf({ process }: TraceEvent, { to, body, segment }: Sent): MessageSignature {
  const payload = segment === null ? body : segment.part === "data" ? segment.data : { type: segment.part };
  const { type = "data" } = Object(payload) as { readonly type?: string };
  return { from: process as ProcessId, to, kind: type };
}

export function signatureKey({ from, to, kind }: MessageSignature): string {
  return `${from} ${to} ${kind}`;
}

/** Adds a mark to each command that targets a message, by replaying the run until the last such message is sent. */
export function markMessages(
  registry: SystemRegistry,
  spec: RunSpec,
  commands: readonly Recorded[],
): readonly Marked[] {
  const wanted = new Set(commands.flatMap(({ command }) => messageIn(command) ?? []));
  const marks = new Map<MessageId | null, MessageMark>();
  const counts = new Map<string, number>();
  let after = 0;
  const host = new InlineHost(registry.build);
  const sim = new Simulator(registry.sim(spec), (traced) => {
    const { event } = traced;
    if (event.type !== "sent") return;
    const signature = signatureOf(traced, event);
    const count = (counts.get(signatureKey(signature)) ?? 0) + 1;
    counts.set(signatureKey(signature), count);
    if (wanted.delete(event.message)) marks.set(event.message, { ...signature, after, count });
  });
  for (const { n, at, command } of commands) {
    while (wanted.size > 0 && sim.n < n) sim.runRoundInline(host);
    if (wanted.size === 0) break;
    after += 1;
    counts.clear();
    sim.idleUntil(at);
    assert(sim.command(command, host) === null, "a recorded command was rejected on replay");
  }
  return commands.map(({ n, at, command }) => {
    const mark = marks.get(messageIn(command));
    return mark === undefined ? { n, at, command } : { n, at, command, mark };
  });
}
