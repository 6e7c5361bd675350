/** Exports the trace as JSON Lines or for ShiViz. It does not use the chart, so tests can check a chart against it. */
import { RunExecution } from "../run/execution.ts";
import { NO_LIMIT } from "../run/position.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { TraceEvent } from "../bus/events.ts";
import type { DescribeData } from "../systems/contract/describe.ts";
import type { ChartInterval, ChartRequest } from "./chart.ts";
import { describeSent } from "./detail.ts";

export type TraceFormat = "jsonl" | "shiviz";

/** A ShiViz file begins with the regular expression for its events, then an execution delimiter (empty here). */
const SHIVIZ_HEAD = String.raw`(?<host>\S+) (?<clock>\{[^}]*\}) (?<id>\d+) (?<micros>\d+) (?<event>.*)`;

/** The events in a time range, both ends included, one per line. */
export function traceText(
  { spec, commands }: Pick<ChartRequest, "spec" | "commands">,
  { from, to }: ChartInterval,
  format: TraceFormat,
): string {
  const lines = format === "shiviz" ? [SHIVIZ_HEAD, ""] : [];
  const lineOf = format === "shiviz" ? shivizLines(ALL_SYSTEMS.parts(spec.config, null).describe) : jsonLine;
  const live = new RunExecution(spec, null, ALL_SYSTEMS);
  live.listener = (traced) => {
    if (traced.at >= from) lines.push(lineOf(traced));
  };
  while (live.replayOne(commands, { n: NO_LIMIT, at: to, commands: NO_LIMIT }));
  return [...lines, ""].join("\n");
}

function jsonLine(traced: TraceEvent): string {
  return JSON.stringify(traced, (_, value: unknown) => {
    if (value instanceof Uint8Array)
      return { hex: Array.from(value, (byte) => byte.toString(16).padStart(2, "0")).join("") };
    if (value instanceof Map || value instanceof Set) return [...value];
    return typeof value === "bigint" ? String(value) : value;
  });
}

type Clock = Readonly<Record<string, number>>;

/** Adds vector clocks: a host counts its own events from 1 and merges the clock of each message that it receives. */
function shivizLines(describe: DescribeData): (traced: TraceEvent) => string {
  const clocks = new Map<string, Clock>();
  const inFlight = new Map<number, Clock>();
  return (traced) => {
    const { id, at, process, event } = traced;
    const host = process ?? "world";
    const clock = { ...clocks.get(host) };
    if (event.type === "delivered") {
      const received = Object.entries(inFlight.get(event.message) ?? {});
      for (const [other, time] of received) clock[other] = Math.max(clock[other] ?? 0, time);
      inFlight.delete(event.message);
    }
    clock[host] = (clock[host] ?? 0) + 1;
    clocks.set(host, clock);
    if (event.type === "sent") inFlight.set(event.message, clock);
    return `${host} ${JSON.stringify(clock)} ${id} ${at} ${describeEvent(traced, describe)}`;
  };
}

function describeEvent({ event }: TraceEvent, describe: DescribeData): string {
  const { type, ...own } = event;
  const sent = event.type === "sent" ? describeSent(event, describe) : null;
  const fields = {
    ...(sent && { kind: sent.kind, ...sent.figures }),
    ...(event.type === "command" ? event.command : own),
  };
  const plain = Object.entries(fields).filter(([, value]) => typeof value !== "object" && value !== undefined);
  return [type, ...plain.map((field) => field.join("="))].join(" ").replaceAll(/\s+/gu, " ");
}
