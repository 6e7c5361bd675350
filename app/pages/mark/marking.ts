/** Marks the rows of a list, one after another. */
import { createStore } from "zustand/vanilla";
import type { Move, Repair } from "../../../engine/api/challenge.ts";
import { yieldToEventLoop } from "../../../engine/worker/time-slices.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { type Answer, fingerprintOf, type NamedChallenge } from "../../shared/challenge/file.ts";
import { describeFileProblem } from "../../views/file-problem.ts";
import { pathOf } from "../challenge/links.ts";
import { type HandIn, readHandIn } from "./hand-in.ts";
import type { Cells } from "./headings.ts";
import type { Entry, List, ListProblem } from "./list.ts";
import type { Verdict } from "./verdict.ts";

export interface Row extends Entry {
  /** Undefined until the row has been marked. */
  readonly verdict?: Verdict;
  readonly handIn?: HandIn;
  /** The link is for another challenge. */
  readonly isForAnother?: true | undefined;
  /** Equal for identical answers. */
  readonly answerKey?: string;
  /** The path on this site that shows the answer. */
  readonly watch?: string | undefined;
}

interface State {
  readonly headings: Cells;
  readonly rows: readonly Row[];
  readonly isRunning: boolean;
  /** Why the last list was refused. The rows of the list before it remain. */
  readonly problem: ListProblem | null;
}

export class Marking {
  readonly store = createStore<State>(() => ({ headings: [], rows: [], isRunning: false, problem: null }));
  readonly named: NamedChallenge;
  /** By the fingerprint of the answer and its revision. An answer that is here is not run again. */
  readonly verdicts = new Map<string, Verdict>();
  readonly #onVerdict: () => void;
  #abort = new AbortController();
  /** A cancelled row may still be using the engine, so the next pass waits for it. */
  #pass: Promise<void> = Promise.resolve();

  /** @param onVerdict called when `verdicts` has a new one */
  constructor(named: NamedChallenge, onVerdict: () => void) {
    this.#onVerdict = onVerdict;
    this.named = named;
  }

  start(list: List): void {
    if (typeof list === "string") return this.store.setState({ problem: list });
    this.store.setState({ headings: list.headings, rows: list.entries, problem: null });
    this.resume();
  }

  resume(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
    const { signal } = this.#abort;
    this.store.setState({ isRunning: true });
    this.#pass = this.#pass.then(() => this.#markAll(signal));
  }

  cancel(): void {
    this.#abort.abort();
    this.store.setState({ isRunning: false });
  }

  async #markAll(signal: AbortSignal): Promise<void> {
    for (const [i, row] of this.store.getState().rows.entries()) {
      if (row.verdict) continue;
      const marked = await this.#mark(row, signal).catch((error: unknown) => ({ ...row, verdict: failure(error) }));
      if (signal.aborted) return;
      this.store.setState(({ rows }) => ({ rows: rows.with(i, marked) }));
    }
    this.store.setState({ isRunning: false });
  }

  async #mark(entry: Entry, signal: AbortSignal): Promise<Row> {
    // The page can paint and take a click between rows.
    await yieldToEventLoop();
    signal.throwIfAborted();
    const handIn = readHandIn(entry.link, this.named);
    if ("reason" in handIn)
      return { ...entry, isForAnother: handIn.isForAnother, verdict: { outcome: "unjudged", reason: handIn.reason } };
    const key = fingerprintOf([handIn.judge.revision, handIn.judge.engine, handIn.answer]);
    const known = this.verdicts.get(key);
    const verdict = known ?? (await verdictOn(handIn, signal).catch(failure));
    if (!known && !signal.aborted && verdict.outcome !== "unjudged") {
      this.verdicts.set(key, verdict);
      this.#onVerdict();
    }
    return { ...entry, handIn, verdict, answerKey: keyOf(handIn.answer), watch: await watchPath(handIn) };
  }
}

async function verdictOn({ judge: { challenge }, answer }: HandIn, signal: AbortSignal): Promise<Verdict> {
  return challenge.kind === "break"
    ? await (await import("./judge-break.ts")).judgeBreak(challenge, answer as readonly Move[])
    : await (await import("./judge-fix.ts")).judgeFix(challenge, answer as Repair, signal);
}

function failure(error: unknown): Verdict {
  const problem = { why: "not-replayable", detail: messageOf(error) } as const;
  return { outcome: "unjudged", reason: (lang) => describeFileProblem(lang, problem, "link") };
}

/** Programs that differ only in spacing are identical. */
const keyOf = (answer: Answer): string =>
  JSON.stringify(typeof answer === "string" ? answer.replaceAll(/\s/g, "") : answer);

/** Built anew, because a pasted URL could lead anywhere. Undefined if the answer does not fit in a link. */
function watchPath({ judge, answer }: HandIn): Promise<string | undefined> {
  return pathOf(judge, { answer }).catch(() => undefined);
}
