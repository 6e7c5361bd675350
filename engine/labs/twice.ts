/**
 * Wraps any lock program so that one client takes two mutexes of the same name:
 *
 *   first.lock();  second.lock();  work;  second.unlock();  work;  first.unlock();
 *
 * The main thread runs the same steps over a second set of locals, like a recursive call. The second mutex has its own
 * timer threads, and shares the program's `session` state with the first.
 */
import {
  anyProgram,
  type AnyProgram,
  type CommonLocals,
  type Here,
  type Label,
  type Program,
  type Step,
  type Turn,
} from "./program.ts";
import { believing, type WorkLocals } from "./steps/work.ts";

interface Twice extends CommonLocals {
  readonly first: WorkLocals;
  /** Null while the main thread is running the first mutex. */
  readonly second: WorkLocals | null;
  readonly hasAsked: boolean;
}

type Once = Program<WorkLocals, object>;

/** The prefix for the names of the second mutex's threads. */
const SECONDS = "second ";

export function twice(program: AnyProgram): AnyProgram {
  // A program without a critical section has no lock to take twice.
  if (!Object.hasOwn(program.steps, "work")) return program;
  const once = program as unknown as Once;
  return anyProgram<Twice, object>({
    id: once.id,
    ...(once.gaveUp !== undefined && { gaveUp: once.gaveUp }),
    threads: { ...once.threads, ...timersOfSecond(once) },
    begin: (params, here) => ({ ...told(once.begin(params, here), null), hasAsked: false }),
    knows: ({ first, second }) => ({ ...once.knows(first), second: second?.identity ?? null }),
    steps: Object.fromEntries(
      Object.entries(once.steps).map(([label, step]) => [label, eitherStep(once, label, step)]),
    ),
  });
}

function timersOfSecond({ threads: { main: _main, ...timers } }: Once): Readonly<Record<string, Label>> {
  return Object.fromEntries(Object.entries(timers).map(([name, label]) => [SECONDS + name, label]));
}

/** Merges both mutexes' locals. The client believes if either does, and its state is that of the active mutex. */
function told(first: WorkLocals, second: WorkLocals | null): Omit<Twice, "hasAsked"> {
  const { identity, watches, believes, token, deadline } = second?.believes === true ? second : first;
  const state = second?.state === "done" ? "releasing" : (second ?? first).state;
  return { first, second, state, identity, watches, believes, token, deadline };
}

/** Selects the locals that a thread works on. `state` is taken from the client, because `limit` may have changed it. */
function localsOf(
  { session }: Once,
  { first, second, state }: Twice,
  { thread }: Here,
): { readonly own: WorkLocals; readonly isSecond: boolean } {
  if (second === null) return { own: { ...first, state }, isSecond: false };
  if (thread !== "main" && !thread.startsWith(SECONDS)) return { own: first, isSecond: false };
  return { own: { ...second, ...session?.shared(first), state }, isSecond: true };
}

function eitherStep(once: Once, label: Label, step: Step<WorkLocals, object>): Step<Twice, object> {
  // Only the first mutex closes the session.
  const ofSecond: typeof step =
    label === once.session?.closes ? { act: () => ({ do: "decide" }), then: () => ({ to: null }) } : step;
  return {
    act: (l, here) => {
      const { own, isSecond } = localsOf(once, l, here);
      return (isSecond ? ofSecond : step).act(own, here);
    },
    then: (l, got, here) => {
      const { own, isSecond } = localsOf(once, l, here);
      const { then } = isSecond ? ofSecond : step;
      const { set, ...turn } = then(own, got, here);
      const after = { ...own, ...set };
      return isSecond ? turnOfSecond(once, l.first, after, turn, here) : turnOfFirst(once, l, after, turn, here);
    },
  };
}

type Way = Omit<Turn<unknown>, "set">;

function turnOfFirst(once: Once, l: Twice, first: WorkLocals, way: Way, here: Here): Turn<Twice> {
  if (way.to === "work" && !l.hasAsked) {
    const second: WorkLocals = { ...once.begin(first.params, here), state: "acquiring" };
    const to = once.session?.opened ?? once.threads.main;
    return { ...way, to, set: { ...told(first, second), hasAsked: true }, asksAgain: true };
  }
  if (way.interrupt?.["main"] === undefined)
    return { ...way, set: told(first, l.second === null ? null : { ...l.second, state: l.state }) };
  // The first is lost, which unwinds the second as an exception would.
  return { ...way, set: told(first, null), stop: [...(way.stop ?? []), ...Object.keys(timersOfSecond(once))] };
}

function turnOfSecond(once: Once, first: WorkLocals, second: WorkLocals, way: Way, here: Here): Turn<Twice> {
  if (way.to !== null || here.thread !== "main") {
    const named = (threads: readonly string[] = []) => threads.map((name) => SECONDS + name);
    return { ...way, set: told(first, second), start: named(way.start), stop: named(way.stop) };
  }
  const working = { ...first, ...believing(here, first.params, first.token), held: second.held };
  return { to: "work", set: told(working, null), stop: Object.keys(timersOfSecond(once)) };
}
