/** Takes a command's output to the screen, a file, the next command of its pipeline, or a `$(…)`. */
import { type Bytes, fromText } from "../api/bytes.ts";
import { textOf } from "./expand.ts";
import { type Filtered, Unsupported } from "./filters/filter.ts";
import { inputNeededBy, runFilter } from "./filters/index.ts";
import { chainOf, type Job, nextSubstitution, pipeOf, Refused, unsupported } from "./job.ts";
import { filtersByOldRule } from "./old-streaming.ts";
import type { ShellParts } from "./parts.ts";
import type { SimpleCommand } from "./syntax.ts";
import type { OutputStream } from "./tools.ts";

/** A command such as `watch` never ends, so the filters after it get each line at once. */
interface LivePipe {
  /** The number of subshells around the pipeline. */
  readonly depth: number;
  readonly filters: readonly (readonly string[])[];
  /** The text that the filters have yet to read, or must read again. */
  readonly input: Bytes;
  /** How much of the result for that text has been printed. */
  readonly shown: number;
  readonly code: number;
}

export interface RouterState {
  /** The running program's output, buffered for a pipe. */
  printed: Bytes;
  /** The output for each subshell's command, the innermost last. */
  captured: readonly Bytes[];
  live: LivePipe | null;
}

export class Router {
  state: RouterState = { printed: "", captured: [], live: null };
  readonly #parts: ShellParts;

  constructor(parts: ShellParts) {
    this.#parts = parts;
  }

  /** @param isTool the text comes from a tool that is still running */
  print(job: Job | null, stream: OutputStream, text: Bytes, isTool = false): void {
    this.#noteLeases(text);
    this.#route(job, this.state.captured.length, stream, text, isTool ? job : null);
  }

  /** Prints a program's result, and returns its exit code. */
  printResult(job: Job | null, { stdout, error, code = 0 }: Filtered): number {
    this.#parts.values.countText(stdout);
    if (error !== undefined) this.print(job, "stderr", fromText(`${error}\n`));
    this.print(job, "stdout", stdout);
    return code;
  }

  /** Creates or empties the files that a command writes. */
  openFiles({ redirections }: SimpleCommand): void {
    const { files, values, rules } = this.#parts;
    for (const into of redirections) {
      if (!("append" in into) || (into.append && !rules.expandsLikeBash)) continue;
      const name = values.textOf(into.name);
      if (!into.append) values.scope.unset(`>${name}`);
      files.write(name, into.append ? (files.read(name) ?? "") : "");
    }
  }

  takePrinted(): Bytes {
    const { printed } = this.state;
    this.state.printed = "";
    return printed;
  }

  enterSubshell(): void {
    this.state.captured = [...this.state.captured, ""];
  }

  /** @returns the subshell's output */
  leaveSubshell(): Bytes {
    const { captured } = this.state;
    this.state.captured = captured.slice(0, -1);
    return captured.at(-1) ?? "";
  }

  /** Called before a command that never ends. Filters that cannot follow it are refused, unless `timeout` ends it. */
  openLivePipe(running: Job): void {
    const chain = chainOf(running);
    const at = chain.findIndex((one) => one.stage + 1 < pipeOf(one).length || one.subshell?.is !== "command");
    const job = chain[at] ?? running;
    const later = pipeOf(job).slice(job.stage + 1);
    const last = later.at(-1);
    if (last === undefined || this.state.live !== null) return;
    const { values } = this.#parts;
    const other = later.find(
      (simple) =>
        nextSubstitution(simple) !== undefined ||
        simple.redirections.some(({ to }) => to === "stdin" || simple !== last) ||
        inputNeededBy(values.wordsOf(simple)) === "end",
    );
    if (other !== undefined) {
      if (chain.slice(0, at).some(({ subshell }) => subshell?.limit !== undefined)) return;
      throw new Refused("endless-pipe", { name: values.previewOf(other).join(" ") });
    }
    const filters = later.map((simple) => values.wordsOf(simple));
    const { code = 0 } = this.#filtered(filters, "", () => {});
    const depth = chain.length - 1 - at;
    this.openFiles(last);
    this.state.live = { depth, filters, input: this.state.captured[depth] ?? "", shown: 0, code };
  }

  /** Called when a command exits. Returns its filters' exit code, or null if they have yet to run. */
  closeLivePipe(job: Job): number | null {
    const { live, captured } = this.state;
    if (live?.depth !== captured.length) return null;
    const { code } = this.#feed(job, live, live.input.length);
    this.state.live = null;
    return code;
  }

  /**
   * @param depth the number of subshells around the job
   * @param toolJob the job of the running tool, if the text is its output
   */
  #route(job: Job | null, depth: number, stream: OutputStream, text: Bytes, toolJob: Job | null): void {
    const { files, values, screen } = this.#parts;
    const pipe = pipeOf(job);
    const stage = job?.stage ?? 0;
    const own = pipe[stage]?.redirections.findLast(
      (of) => of.to === stream || of.to === "both" || (of.to === "stderr-as-stdout" && stream === "stderr"),
    );
    const subshell = job?.subshell;
    if (own?.to === "stderr-as-stdout") {
      this.#noteLeases(text);
      this.#route(job, depth, "stdout", text, toolJob);
    } else if (own !== undefined && "append" in own) {
      // Nothing would catch a refusal while a tool prints. This name was counted when the tool started.
      const name = textOf(own.name, values.lookUp);
      if (name !== "/dev/null") files.write(name, (files.read(name) ?? "") + text);
    } else if (job !== null && stream === "stdout" && stage !== pipe.length - 1) this.#pipe(job, depth, text, toolJob);
    else if (subshell === undefined) screen.write(stream, text);
    else if (subshell.is === "substitution" && stream === "stdout") this.#capture(depth - 1, text);
    else this.#route(subshell.outer, depth - 1, stream, text, toolJob);
  }

  #pipe(job: Job, depth: number, text: Bytes, toolJob: Job | null): void {
    if (toolJob !== null && this.#pipedByOldRule(job, depth, text, toolJob)) return;
    const { live, captured } = this.state;
    if (live?.depth === depth) {
      const input = live.input + text;
      if (toolJob !== null) this.#parts.values.made = 0;
      this.state.live = this.#feed(job, { ...live, input }, input.lastIndexOf("\n") + 1);
    } else if (depth === captured.length) this.state.printed += text;
    else this.#capture(depth, text);
  }

  /** Gives the filters the first `length` characters of their input. */
  #feed(job: Job, live: LivePipe, length: number): LivePipe {
    if (length === 0) return live;
    const { depth, filters, input, shown } = live;
    const write = (stream: OutputStream, text: Bytes): void => this.#route(atLastStage(job), depth, stream, text, null);
    const { stdout, code = 0 } = this.#orNotice(() =>
      this.#filtered(filters, input.slice(0, length), (error) => write("stderr", error)),
    );
    write("stdout", stdout.slice(shown));
    const readsAgain = code <= NO_MATCH && filters.some((filter) => inputNeededBy(filter) === "earlier");
    const left = readsAgain ? { shown: stdout.length } : { input: input.slice(length), shown: 0 };
    return { ...live, ...left, code: code === NO_MATCH ? live.code : code };
  }

  /** An older engine has no live pipe, and filters each piece of an endless command's output alone. False if it does not apply. */
  #pipedByOldRule(job: Job, depth: number, text: Bytes, toolJob: Job): boolean {
    const filters = filtersByOldRule(this.#parts, job);
    if (filters === null) return false;
    this.#parts.values.made = 0;
    const onError = (error: Bytes): void => this.print(toolJob, "stderr", error, true);
    const { stdout } = this.#orNotice(() => this.#filtered(filters, text, onError));
    this.#route(atLastStage(job), depth, "stdout", stdout, toolJob);
    return true;
  }

  #filtered(filters: LivePipe["filters"], input: Bytes, onError: (text: Bytes) => void): Filtered {
    const { files, rules, values } = this.#parts;
    return filters.reduce<Filtered>(
      ({ stdout: stdin }, filter) => {
        const result =
          filter[0] === "cat" ? { stdout: stdin } : runFilter(filter, { stdin, files }, rules, values.spend);
        if (result instanceof Unsupported) throw unsupported(result.what);
        values.countText(result.stdout);
        if (result.error !== undefined) onError(fromText(`${result.error}\n`));
        return result;
      },
      { stdout: input },
    );
  }

  #orNotice(run: () => Filtered): Filtered {
    try {
      return run();
    } catch (thrown) {
      if (!(thrown instanceof Refused)) throw thrown;
      this.#parts.screen.say(thrown.notice);
      return { stdout: "", code: 2 };
    }
  }

  #capture(depth: number, text: Bytes): void {
    const { captured } = this.state;
    this.state.captured = captured.with(depth, captured[depth] + text);
  }

  #noteLeases(text: Bytes): void {
    if (this.#parts.rules.tracksLeaseIds) this.#parts.leases.onOutput(text);
  }
}

/** The exit code of grep for a piece without a match, which does not undo an earlier match. */
const NO_MATCH = 1;

const atLastStage = (job: Job): Job => ({ ...job, stage: pipeOf(job).length - 1 });
