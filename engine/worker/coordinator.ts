/**
 * The coordinator owns all open simulations, serves the page's calls, and decides where members run.
 *
 * Calls for one simulation execute in arrival order, so a command waits for the frame that is being computed.
 */
import { present } from "../base/assert.ts";
import type { RunSpec } from "../scenario/config.ts";
import { nextHighlight } from "../scenario/highlights.ts";
import type { SystemRegistry } from "../scenario/registry.ts";
import { Run } from "../scenario/run.ts";
import type { Command, Recorded } from "../sim/command.ts";
import { perform } from "../story/perform.ts";
import { resume } from "../story/resume.ts";
import type {
  Coordinator,
  Dispatched,
  Goal,
  Moment,
  Placement,
  Recording,
  Stepped,
  StepKind,
  WorldId,
} from "./protocol.ts";
import { WorkerHost } from "./worker-host.ts";

interface Opened {
  readonly run: Run;
  /** Where the members should run during playback. */
  wanted: Placement;
  /** The member workers: starting, ready, unavailable or disabled. Unless they are ready, members run inline. */
  threads: "coming" | "up" | "none" | "forgone";
  readonly host: WorkerHost | null;
  /** The link position that the run is still replaying to. */
  goal: Goal | null;
  /** The current or last call. */
  busy: Promise<unknown>;
}

export type Turns = <T>(world: WorldId, call: (opened: Pick<Opened, "run" | "wanted">) => T | Promise<T>) => Promise<T>;

/**
 * @param registry the systems that runs may use
 * @param makeWorker starts a worker for one process; null if workers are unavailable
 * @param lend receives a function that queues calls in order with the page's calls
 */
export function createCoordinator(
  registry: SystemRegistry,
  makeWorker: (() => Worker) | null,
  lend?: (turns: Turns) => void,
): Coordinator {
  const worlds = new Map<WorldId, Opened>();
  let forgone = false;
  lend?.(inTurn);

  /** Members run inline until their workers are ready, so the page does not wait. */
  function openWith(run: Run, wanted: Placement, host: WorkerHost | null, goal: Goal | null): Opened {
    const threads = forgone ? "forgone" : host === null ? "none" : "coming";
    const opened: Opened = { run, wanted, threads, host, goal, busy: Promise.resolve() };
    void host?.warm(run.spec.config.members).then((up) => {
      opened.threads = up ? "up" : "none";
    });
    return opened;
  }

  /** Queues a call on one simulation. A failed call does not block the next. */
  function inTurn<T>(world: WorldId, call: (opened: Opened) => T | Promise<T>): Promise<T> {
    const opened = present(worlds.get(world), `world ${world}`);
    const turn = opened.busy.then(() => call(opened));
    opened.busy = turn.catch(() => undefined);
    return turn;
  }

  /** Queues a call that moves the run, which cancels any pending replay to a link's position. */
  function moveInTurn<T>(world: WorldId, call: (opened: Opened) => T | Promise<T>): Promise<T> {
    return inTurn(world, (opened) => {
      opened.goal = null;
      return call(opened);
    });
  }

  function moment({ run, threads, goal }: Opened): Moment {
    return {
      delta: run.delta(),
      hash: run.hash,
      headAt: run.head.at,
      headN: run.head.n,
      recordEndsAt: run.guard?.end?.at,
      placement: run.isRemote ? "workers" : "inline",
      workers: threads !== "none",
      branches: run.branches.length,
      brokeAt: run.brokeAt,
      goal,
    };
  }

  /** Going back drops an unrecorded part, and then the page's view of the head is out of date. */
  function goBack(world: WorldId, move: (run: Run) => void): Promise<Moment> {
    return moveInTurn(world, (opened) => {
      const { run } = opened;
      const { head } = run;
      move(run);
      return run.head === head ? moment(opened) : { ...moment(opened), furthest: run.furthest() };
    });
  }

  /** Moves the members to the requested placement before time advances. */
  async function settle({ run, host, threads, wanted }: Opened): Promise<void> {
    if (wanted === "workers" && host !== null && threads === "up") {
      if (!run.isRemote) run.moveTo(host);
    } else {
      await run.moveHere();
    }
  }

  return {
    async forgoThreads() {
      forgone = true;
    },

    async open(
      world: WorldId,
      spec: RunSpec,
      commands: readonly Recorded[],
      goal: Goal | null,
      budgetMs = Number.POSITIVE_INFINITY,
    ): Promise<Moment> {
      const run = new Run(spec, commands, undefined, registry);
      const there = goal === null || run.replay(goal.n, goal.at, after(budgetMs));
      const before = worlds.get(world);
      await before?.busy;
      before?.host?.clear();
      const host = before?.host ?? (makeWorker === null || forgone ? null : new WorkerHost(makeWorker, registry.build));
      const opened = openWith(run, before?.wanted ?? "workers", host, there ? null : goal);
      worlds.set(world, opened);
      return moment(opened);
    },

    replay: (world, budgetMs) =>
      inTurn(world, async (opened) => {
        const { run, goal } = opened;
        // Yield to the event loop, in case this is the page's main thread.
        await new Promise((resolve) => setTimeout(resolve));
        await run.moveHere();
        if (goal !== null && run.replay(goal.n, goal.at, after(budgetMs))) opened.goal = null;
        return moment(opened);
      }),

    advance: (world, to, budgetMs) =>
      moveInTurn(world, async (opened) => {
        await settle(opened);
        await opened.run.advance(to, after(budgetMs));
        return moment(opened);
      }),

    dispatch: (world, command: Command, plot): Promise<Dispatched> =>
      moveInTurn(world, async (opened) => {
        const { run } = opened;
        const refused = run.command(command);
        if (refused !== null) return { refused, moment: moment(opened) };
        const { commands = [], leftOut = [] } = plot === undefined ? {} : resume(registry, plot, run.commands);
        run.plan(commands);
        // Process the events of this instant, so that the effect is visible even while paused.
        await run.advance(run.position.at);
        return { refused, leftOut, moment: moment(opened) };
      }),

    step: (world, kind: StepKind): Promise<Stepped> =>
      moveInTurn(world, async (opened) => {
        await settle(opened);
        const found = await opened.run.step(kind);
        return { found, moment: moment(opened) };
      }),

    foresee: (world, until, last) =>
      inTurn(world, async ({ run }) => nextHighlight(await run.scout(), run.commands, until, last)),

    setBreakpoints: (world, labels) =>
      inTurn(world, ({ run }) => {
        run.breakpoints = new Set(labels);
      }),

    stepBack: (world, kind) => goBack(world, (run) => run.stepBack(kind)),

    seek: (world, at) => goBack(world, (run) => run.seek(at)),

    place: (world, placement) =>
      inTurn(world, async (opened) => {
        opened.wanted = placement;
        await settle(opened);
        return moment(opened);
      }),

    setBranches: (world, { name, futures = [] }) =>
      inTurn(world, (opened) => {
        opened.run.name = name;
        opened.run.branches = futures;
        return moment(opened);
      }),

    switchBranch: (world, branch) =>
      moveInTurn(world, (opened) => {
        opened.run.switchTo(branch);
        return { ...moment(opened), furthest: opened.run.furthest() };
      }),

    perform: async (plot) => perform(registry, plot, []).commands,

    recording: (world): Promise<Recording> =>
      inTurn(world, ({ run }) => {
        const { n, at, hash } = run.guard?.end ?? { ...run.position, hash: run.hash };
        return { spec: run.spec, commands: run.commands, at, n, hash, name: run.name, futures: run.branches };
      }),

    disks: (world) => inTurn(world, ({ run }) => run.disks()),

    close: (world) =>
      inTurn(world, (opened) => {
        opened.host?.end();
        worlds.delete(world);
      }),
  };
}

/** Returns a predicate that becomes true after `budgetMs` of real time. */
function after(budgetMs: number): () => boolean {
  const until = performance.now() + budgetMs;
  return () => performance.now() >= until;
}
