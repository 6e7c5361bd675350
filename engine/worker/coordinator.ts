/**
 * The coordinator: all open worlds, what the page asks of them, and where their members run.
 *
 * Calls for one world are carried out one after the other, in the order in which they came: a command that arrives while
 * the world is being advanced waits for that frame to end.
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
  /** Where the members shall run while time passes. */
  wanted: Placement;
  /** The members' threads: coming up, up, not to be had here, or not wanted. Unless they are up, the run is here. */
  threads: "coming" | "up" | "none" | "forgone";
  readonly host: WorkerHost | null;
  /** The moment of a link that is still to be replayed to. */
  goal: Goal | null;
  /** The call that is being carried out, or the last one. */
  busy: Promise<unknown>;
}

export type Turns = <T>(world: WorldId, call: (opened: Pick<Opened, "run" | "wanted">) => T | Promise<T>) => Promise<T>;

/**
 * @param kit what the runs of this coordinator may be made of
 * @param makeWorker starts the thread of a process; null where there are no workers
 * @param lend is given a way to take turns with the page
 */
export function createCoordinator(
  registry: SystemRegistry,
  makeWorker: (() => Worker) | null,
  lend?: (turns: Turns) => void,
): Coordinator {
  const worlds = new Map<WorldId, Opened>();
  let forgone = false;
  lend?.(inTurn);

  /** The page need not wait for the threads: the first moments run here. */
  function openWith(run: Run, wanted: Placement, host: WorkerHost | null, goal: Goal | null): Opened {
    const threads = forgone ? "forgone" : host === null ? "none" : "coming";
    const opened: Opened = { run, wanted, threads, host, goal, busy: Promise.resolve() };
    void host?.warm(run.spec.config.members).then((up) => {
      opened.threads = up ? "up" : "none";
    });
    return opened;
  }

  /** One call of a world at a time. A call that fails does not stop the next. */
  function inTurn<T>(world: WorldId, call: (opened: Opened) => T | Promise<T>): Promise<T> {
    const opened = present(worlds.get(world), `world ${world}`);
    const turn = opened.busy.then(() => call(opened));
    opened.busy = turn.catch(() => undefined);
    return turn;
  }

  /** Likewise one that moves the run: it goes on from there, and no further to the moment of its link. */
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

  /** Before time passes, the members go where they are wanted. */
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
        // Where this is the page's own thread, it has its turn.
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
        // What happens at this very instant is shown at once, also while time stands still.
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

/** Whether so much wall time has passed since now. */
function after(budgetMs: number): () => boolean {
  const until = performance.now() + budgetMs;
  return () => performance.now() >= until;
}
