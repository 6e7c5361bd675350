/**
 * Steps one lock client while the others are held back, so that the user chooses the interleaving.
 *
 * It issues only `hold-back` and `step-client` commands, so a stepped run replays and can be shared like any other.
 * A held client's background threads continue, so it keeps renewing its lease.
 */
import { present } from "../base/assert.ts";
import { type Micros, MS, SECOND } from "../base/units.ts";
import { isEndless } from "../labs/config.ts";
import { isBlocked, mainThreadOf, moveKey } from "../labs/threads.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import type { LabClientView } from "../trace/lab-view.ts";
import { type Debug, type DebugResult, type DebugTarget, type LocalSteps, STEP_SPAN } from "./debug-request.ts";
import { comparePositions, NO_LIMIT } from "./position.ts";

type Outcome = DebugResult["outcome"];

/** A request that has no response after this long counts as blocked. */
const RESPONSE_SPAN: Micros = SECOND;
/** The time that a blocking request gets to reach the servers, so that its effect is visible. */
const DELIVERY_SPAN: Micros = 50 * MS;
/** A whole request waits this long before the other clients are released. It covers an election and a lease's expiry. */
const ALONE_SPAN: Micros = 30 * SECOND;
/** No program has this many steps between two requests. */
const LOCAL_STEPS_MAX = 20;

export const debug: Debug = async (run, request, replan) => {
  const from = run.position;
  const stepper = new Stepper(run, replan);
  if (request.do === "step") return { from, outcome: await stepper.step(request.client, new Set(request.withinLine)) };
  if (request.do === "step-request") {
    const outcome = await stepper.stepRequest(request.client, request.local);
    const to = run.position;
    if (!request.rewinds || to.at - from.at < MS) return { from, outcome };
    run.returnTo(from);
    return { from, to, outcome };
  }
  if (request.do === "undo-request") await stepper.undoRequest(request.local);
  else if (request.do === "replay") await stepper.replay(request.to);
  else if (request.do === "release") await stepper.release();
  else if (request.do === "restart") await stepper.restart();
  else run.returnTo(request.to);
  return { from, outcome: "done" };
};

const hold = (client: ProcessId, on: boolean): Command => ({ type: "hold-back", client, on });

/** Whether the client's next move is worth no click of its own. */
function isLocal(client: LabClientView, local: LocalSteps): boolean {
  const main = mainThreadOf(client);
  return main?.step == null || (!isBlocked(main) && local[client.id]?.includes(main.step) === true);
}

class Stepper {
  readonly #run: DebugTarget;
  readonly #replan: () => void;

  constructor(run: DebugTarget, replan: () => void) {
    this.#run = run;
    this.#replan = replan;
  }

  get #steps() {
    return present(this.#run.labSteps, "a lock lab");
  }

  /** The clients that accept commands. */
  get #running(): readonly LabClientView[] {
    return this.#steps.lab.clients.filter(({ liveness }) => liveness === "running");
  }

  async restart(): Promise<void> {
    const { warmUp, stepTime } = present(this.#run.spec.config.lab, "a lock lab");
    // If steps take no time, the first client would already have run some at `warmUp`.
    const start = stepTime > 0 ? warmUp : Math.max(0, warmUp - 1);
    this.#run.seek(start);
    await this.#advance(start, () => false);
  }

  /**
   * A story may hold a client back too. The command log tells the two apart, even in a run that was opened from a link:
   * only the debugger's holds are followed by a `step-client`.
   */
  async release(): Promise<void> {
    const { commands, position, head } = this.#run;
    const lastStep = commands.findLastIndex(({ command }) => command.type === "step-client");
    // A command would start a branch while the run replays recorded steps, or the release that followed them.
    const isReplaying =
      comparePositions(position, head) < 0 ||
      commands.slice(position.commands).some(({ command }) => command.type === "hold-back" && !command.on);
    if (lastStep < 0 || lastStep >= position.commands || isReplaying) return;
    const stepped = new Set<ProcessId>();
    for (const [i, { command }] of commands.slice(0, position.commands).entries()) {
      if (command.type !== "hold-back") continue;
      if (!command.on) stepped.delete(command.client);
      else if (i < lastStep) stepped.add(command.client);
    }
    await this.#issue(this.#running.filter(({ id, held }) => held && stepped.has(id)).map(({ id }) => hold(id, false)));
  }

  async step(id: ProcessId, withinLine: ReadonlySet<string>): Promise<Outcome> {
    await this.#run.moveHere();
    const client = () => present(this.#steps.lab.client(id), `client ${id}`);
    for (;;) {
      // Each step begins where the previous one ended.
      const outcome = await this.#finishSteps(client());
      const main = mainThreadOf(client());
      if (outcome !== "done" || main === undefined || !withinLine.has(moveKey(client().program, main))) return outcome;
    }
  }

  async stepRequest(id: ProcessId, local: LocalSteps): Promise<Outcome> {
    await this.#run.moveHere();
    const client = () => present(this.#steps.lab.client(id), `client ${id}`);
    let hasRun = false;
    for (let steps = 0; steps < LOCAL_STEPS_MAX; steps += 1) {
      hasRun ||= !isLocal(client(), local);
      const outcome = await this.#finishSteps(client(), ALONE_SPAN);
      const hasStopped = mainThreadOf(client())?.step == null || client().liveness !== "running";
      if (outcome !== "done" || hasStopped || (hasRun && !isLocal(client(), local))) return outcome;
    }
    return "done";
  }

  async undoRequest(local: LocalSteps): Promise<void> {
    const run = this.#run;
    await run.moveHere();
    for (const [i, { n, at, command }] of [...run.commands.slice(0, run.position.commands).entries()].toReversed()) {
      if (command.type !== "step-client") continue;
      run.returnTo({ n, at, commands: i });
      if (!isLocal(present(this.#steps.lab.client(command.client), "a stepped client"), local)) return;
    }
  }

  replay(to: Micros): Promise<void> {
    return this.#advance(to, () => false);
  }

  /**
   * Runs until the client's main thread moves to its next step.
   * @param patience how long it may take for that, while the others stay held back
   */
  async #finishSteps(client: LabClientView, patience = RESPONSE_SPAN): Promise<Outcome> {
    const { id } = client;
    const main = mainThreadOf(client);
    const isReady = main?.step != null && !isBlocked(main);
    const hasMoved = this.#steps.happens(`main:${id}`);
    const returns = isEndless(this.#run.spec.config.lab);
    const unheld = this.#running.filter((one) => !one.held && (returns || mainThreadOf(one)?.step !== null));
    await this.#issue([
      ...unheld.map((one) => hold(one.id, true)),
      { type: "step-client", client: id },
      // A client that is already within a step must not run the next one too. Holding it again cancels the permit.
      ...(isReady ? [] : [hold(id, true)]),
    ]);
    const current = () => mainThreadOf(this.#steps.lab.client(id));
    const hasBegun = () => hasMoved() || current()?.waits !== "held";
    if (isReady) await this.#advance(this.#run.position.at + STEP_SPAN, hasBegun);
    if (hasMoved()) return "done";

    const needsOnlyTime = current() === undefined || current()?.waits === "time";
    // Joining a queue and leaving it are two steps.
    const span = isReady && current()?.waits === "event" ? RESPONSE_SPAN : patience;
    if (needsOnlyTime || (await this.#wouldMove(id, [], span))) {
      await this.#advance(this.#run.position.at + STEP_SPAN, hasMoved);
      return hasMoved() ? "done" : "blocked";
    }
    if (!isReady) return await this.#runEveryone(id, hasMoved);
    await this.#advance(this.#run.position.at + DELIVERY_SPAN, hasMoved);
    return hasMoved() ? "done" : "blocked";
  }

  async #runEveryone(id: ProcessId, hasMoved: () => boolean): Promise<Outcome> {
    const run = this.#run;
    const releases = this.#running.filter((one) => one.held && one.id !== id).map((one) => hold(one.id, false));
    // The copy cannot replay a story's remaining faults, and one of them may wake the client.
    const hasFaultsAhead = run.position.commands < run.commands.length;
    if (!hasFaultsAhead && !(await this.#wouldMove(id, releases, STEP_SPAN))) return "stuck";
    await this.#issue(releases);
    if (!hasMoved()) await run.advance(run.position.at + STEP_SPAN, hasMoved);
    if (hasMoved()) return "done";
    return run.breakpointHit === null ? "blocked" : "breakpoint";
  }

  async #wouldMove(id: ProcessId, commands: readonly Command[], span: Micros): Promise<boolean> {
    const copy = await this.#run.lookahead();
    const hasMoved = present(copy.labSteps, "a lock lab").happens(`main:${id}`);
    for (const command of commands) copy.tryCommand(command);
    const limit = { n: NO_LIMIT, at: this.#run.position.at + span, commands: NO_LIMIT };
    while (!hasMoved()) if (!copy.replayOne([], limit)) return false;
    return true;
  }

  async #issue(commands: readonly Command[]): Promise<void> {
    if (commands.filter((command) => this.#run.command(command) === null).length === 0) return;
    this.#replan();
    await this.#advance(this.#run.position.at, () => false);
  }

  /** Like `Run.advance`, but it does not stop at breakpoints. */
  async #advance(to: Micros, isDone: () => boolean): Promise<void> {
    if (isDone()) return;
    do await this.#run.advance(to, isDone);
    while (this.#run.breakpointHit !== null && !isDone());
  }
}
