/** What a program logs in a run, as the report prints it. */
import { SOURCE_MAX } from "../../../engine/labs/own/source.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { clientName } from "../../../engine/trace/names.ts";
import { LabExecution } from "../../../engine/verify/search/lab/execution.ts";
import type { LabTrial } from "../../../engine/verify/search/lab-types.ts";
import { withSource } from "../../../engine/verify/search/own/blank-lab.ts";

export interface Log {
  readonly at: number;
  readonly client: string;
  readonly text: string;
}

const UNHANDLED = "[ioredis] Unhandled error event:";
/**
 * Without an error listener, ioredis logs each error's stack, and in QuickJS a stack lacks the message. The logs of a
 * stored run are part of its hash, so only a private repeat of the run gets this code, which logs the message instead.
 */
const LOG_MESSAGES = `
import __Redis from "ioredis";
const __silentEmit = __Redis.prototype.silentEmit;
__Redis.prototype.silentEmit = function (...args) {
  const error = args[1];
  if (error instanceof Error && this.listeners("error").length === 0) error.stack = String(error);
  return __silentEmit.apply(this, args);
};`;

const isUnhandled = ({ text }: Log): boolean => text.startsWith(UNHANDLED);

function logsIn({ spec, setup, faults }: LabTrial): Log[] {
  const logs: Log[] = [];
  new LabExecution(ALL_SYSTEMS, spec, {
    setup,
    listener({ at, process, event }) {
      if (event.type === "program-knows" && event.name === "console.log")
        logs.push({ at, client: clientName(process ?? ""), text: event.value ?? "" });
    },
  }).run(faults);
  return logs;
}

function withMessages(logs: readonly Log[], trial: LabTrial): readonly Log[] {
  const { spec } = trial;
  const { lab } = spec.config;
  const text = `${lab?.source?.text}${LOG_MESSAGES}`;
  if (lab === undefined || !logs.some(isUnhandled) || text.length > SOURCE_MAX) return logs;
  const repeated = logsIn({ ...trial, spec: { ...spec, config: { ...spec.config, lab: withSource(lab, { text }) } } });
  return logs.map((log, i) => (isUnhandled(log) && repeated[i]?.at === log.at ? repeated[i] : log));
}

/** A client logs the same error at each attempt to reconnect, so only its first occurrence is kept. */
export function logsOf(trial: LabTrial): Log[] {
  const logs = withMessages(logsIn(trial), trial);
  return logs.filter((log) => !isUnhandled(log) || logs.find(({ text }) => text === log.text) === log);
}
