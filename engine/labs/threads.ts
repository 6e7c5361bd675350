/** Helpers for the threads of lock clients, shared by the engine and the debugger. */
import type { LabClientView, ThreadView } from "../trace/lab-view.ts";

/** A thread's move from one step to the next. `previous` is null at its start, and `step` at its end. */
export type Move = Pick<ThreadView, "previous" | "step">;

/** Names a move of a program. The page sends breakpoints in this form, because workers do not load listings. */
export function moveKey(program: string, { previous, step }: Move): string {
  return `${program} ${previous ?? ""}>${step ?? ""}`;
}

/** Undefined before the client has started, and after a crash. */
export function mainThreadOf(client: LabClientView | undefined): ThreadView | undefined {
  return client?.threads.find(({ name }) => name === "main");
}

/** Whether the thread has begun its step, and waits for a response, an event or a time. */
export function isBlocked({ waits }: Pick<ThreadView, "waits">): boolean {
  return waits !== null && waits !== "held";
}
