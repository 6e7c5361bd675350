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
  type Label,
  type Program,
  type ProgramStep,
  type StepContext,
  type StepTransition,
} from "./program.ts";
import { SECOND_IDENTITY } from "./threads.ts";
import { believing, type WorkLocals } from "./steps/work.ts";

interface NestedLocals extends CommonLocals {
  readonly first: WorkLocals;
  /** Null while the main thread is running the first mutex. */
  readonly second: WorkLocals | null;
  readonly hasAsked: boolean;
}

type BaseProgram = Program<WorkLocals, object> & { readonly work: Label };

/** The prefix for the names of the second mutex's threads. */
const SECOND_PREFIX = "second ";

/** @param work the first step of the critical section, as the lock declares it */
export function withNestedLock(program: AnyProgram, work: Label | undefined): AnyProgram {
  // A program without a critical section has no lock to take twice.
  if (work === undefined || !Object.hasOwn(program.steps, work)) return program;
  const base = { ...program, work } as unknown as BaseProgram;
  return anyProgram<NestedLocals, object>({
    id: base.id,
    ...(base.gaveUp !== undefined && { gaveUp: base.gaveUp }),
    threads: { ...base.threads, ...timersOfSecond(base) },
    begin: (params, here) => ({ ...mergedLocals(base.begin(params, here), null), hasAsked: false }),
    variables: ({ first, second }) => ({ ...base.variables(first), [SECOND_IDENTITY]: second?.identity ?? null }),
    steps: Object.fromEntries(Object.entries(base.steps).map(([label, step]) => [label, wrapStep(base, label, step)])),
  });
}

function timersOfSecond({ threads: { main: _main, ...timers } }: BaseProgram): Readonly<Record<string, Label>> {
  return Object.fromEntries(Object.entries(timers).map(([name, label]) => [SECOND_PREFIX + name, label]));
}

/** Merges both mutexes' locals. The client believes if either does, and its state is that of the active mutex. */
function mergedLocals(first: WorkLocals, second: WorkLocals | null): Omit<NestedLocals, "hasAsked"> {
  const { identity, watches, believes, token, deadline } = second?.believes === true ? second : first;
  const state = second?.state === "done" ? "releasing" : (second ?? first).state;
  return { first, second, state, identity, watches, believes, token, deadline };
}

/** Selects the locals that a thread works on. `state` is taken from the client, because `limit` may have changed it. */
function localsOf(
  { session }: BaseProgram,
  { first, second, state }: NestedLocals,
  { thread }: StepContext,
): { readonly own: WorkLocals; readonly isSecond: boolean } {
  if (second === null) return { own: { ...first, state }, isSecond: false };
  if (thread !== "main" && !thread.startsWith(SECOND_PREFIX)) return { own: first, isSecond: false };
  return { own: { ...second, ...session?.shared(first), state }, isSecond: true };
}

function wrapStep(
  base: BaseProgram,
  label: Label,
  step: ProgramStep<WorkLocals, object>,
): ProgramStep<NestedLocals, object> {
  // Only the first mutex closes the session.
  const ofSecond: typeof step =
    label === base.session?.closes ? { act: () => ({ do: "decide" }), then: () => ({ to: null }) } : step;
  return {
    act: (l, here) => {
      const { own, isSecond } = localsOf(base, l, here);
      return (isSecond ? ofSecond : step).act(own, here);
    },
    then: (l, got, here) => {
      const { own, isSecond } = localsOf(base, l, here);
      const { then } = isSecond ? ofSecond : step;
      const { set, ...turn } = then(own, got, here);
      const after = { ...own, ...set };
      return isSecond
        ? transitionOfSecond(base, l.first, after, turn, here)
        : transitionOfFirst(base, l, after, turn, here);
    },
  };
}

type Jump = Omit<StepTransition<unknown>, "set">;

function transitionOfFirst(
  base: BaseProgram,
  l: NestedLocals,
  first: WorkLocals,
  jump: Jump,
  here: StepContext,
): StepTransition<NestedLocals> {
  if (jump.to === base.work && !l.hasAsked) {
    const second: WorkLocals = { ...base.begin(first.params, here), state: "acquiring" };
    const to = base.session?.opened ?? base.threads.main;
    return { ...jump, to, set: { ...mergedLocals(first, second), hasAsked: true }, asksAgain: true };
  }
  if (jump.interrupt?.["main"] === undefined)
    return { ...jump, set: mergedLocals(first, l.second === null ? null : { ...l.second, state: l.state }) };
  // The first is lost, which unwinds the second as an exception would.
  return {
    ...jump,
    set: mergedLocals(first, null),
    stop: [...(jump.stop ?? []), ...Object.keys(timersOfSecond(base))],
  };
}

function transitionOfSecond(
  base: BaseProgram,
  first: WorkLocals,
  second: WorkLocals,
  jump: Jump,
  here: StepContext,
): StepTransition<NestedLocals> {
  if (jump.to !== null || here.thread !== "main") {
    const named = (threads: readonly string[] = []) => threads.map((name) => SECOND_PREFIX + name);
    return { ...jump, set: mergedLocals(first, second), start: named(jump.start), stop: named(jump.stop) };
  }
  const working = { ...first, ...believing(here, first.params, first.token), held: second.held };
  return { to: base.work, set: mergedLocals(working, null), stop: Object.keys(timersOfSecond(base)) };
}
