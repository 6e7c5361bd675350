/** Helpers for the threads of lock clients, shared by the engine and the debugger. */
import type { LabClientView, ThreadView } from "../trace/lab-view.ts";
import { lineOfStep } from "./own/source.ts";

/** The variable in which a client with two mutexes shows the identity of the second. */
export const SECOND_IDENTITY = "second";

/** Undefined if the client has not set the variable, or if its lock declares no such name. */
export function variableOf(
  { variables }: Pick<LabClientView, "variables">,
  name: string | undefined,
): string | undefined {
  return variables.find((variable) => variable.name === name)?.value;
}

/** A thread's move from one step to the next. `previous` is null at its start, and `step` at its end. */
export type Move = Pick<ThreadView, "previous" | "step" | "via">;

/** Names a move of a program. The page sends breakpoints in this form, because workers do not load listings. */
export function moveKey(program: string, { previous, step }: Move): string {
  return `${program} ${previous ?? ""}>${step ?? ""}`;
}

/** The lines, from 1, that a move of a user's program passes and ends at. Null for a built-in program. */
export function ownLinesOf({ step, via = [] }: Move): number[] | null {
  const last = lineOfStep(step ?? "");
  return last === null ? null : [...via, last].filter((line, i, all) => line !== all[i - 1]);
}

/** Names every move of a user's program that passes the line. */
export const lineKey = (line: number): string => `line ${line}`;

/** Undefined before the client has started, and after a crash. */
export function mainThreadOf(client: LabClientView | undefined): ThreadView | undefined {
  return client?.threads.find(({ name }) => name === "main");
}

/** Whether the thread has begun its step, and waits for a response, an event or a time. */
export function isBlocked({ waits }: Pick<ThreadView, "waits">): boolean {
  return waits !== null && waits !== "held";
}
