/**
 * One invocation of etcdctl or etcdutl, from its arguments to its exit code. It can be checkpointed in every phase:
 *
 *     check      validate the arguments; `put` and similar commands wait for standard input
 *     checked    sleep, to give the user time to interrupt
 *     password   prompt, because `--user` had no password
 *     token      authenticate, as clientv3.New does
 *     program    run the command's own state machine
 */
import { assert, present } from "../../../../base/assert.ts";
import type { Rng } from "../../../../base/rng.ts";
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { Env, Out, ProcessInput, Stamp } from "../../../../bus/process.ts";
import { running } from "../../../../bus/timers.ts";
import { fromText, toText } from "../api/bytes.ts";
import { errorName } from "../api/errors.ts";
import type { EtcdTicket } from "../client/channel.ts";
import { type ClientOutcome, EtcdClient } from "../client/client.ts";
import type { EtcdClientConfig } from "../client/config.ts";
import { tokenCall } from "../client/policy.ts";
import { Concurrency } from "../concurrency/client.ts";
import type { Signal } from "../shell/job.ts";
import { type Keyboard, Stdin, type StdinState } from "../shell/stdin.ts";
import { type Path, pathText, resolve } from "./cobra/command.ts";
import { COMMANDS } from "./commands/index.ts";
import {
  checkCertificates,
  clientConfig,
  clientProblem,
  credentials,
  type CtlCredentials,
  printDebug,
  refuseConflicts,
  settleFormat,
  withEnvironment,
} from "./connect.ts";
import { Ctl, type CtlCommand, type CtlEnvironment, type CtlOutcome, Exit, EXIT } from "./ctl.ts";
import { explain } from "./explain.ts";
import { toolRulesOf } from "./rules.ts";
import { type Tool, treeOf } from "./tree/index.ts";

/** The services that an invocation needs from its process. */
export interface CtlHost
  extends Pick<Env, "engine">,
    Pick<
      CtlEnvironment,
      "files" | "env" | "release" | "resolve" | "write" | "say" | "article" | "spawn" | "onPassword"
    > {
  readonly id: ProcessId;
  readonly rng: Rng;
  readonly out: Out;
  /** The default for `--endpoints`; null keeps the tool's own default. */
  readonly endpoints: string | null;
  readonly asksFirstEndpoint: boolean;
  /** Returns a unique number for each client in this process, to keep connection names distinct. */
  readonly number: () => number;
}

interface Authenticating {
  readonly name: string;
  readonly password: string;
}

type Phase =
  | { readonly at: "check" }
  | { readonly at: "checked" }
  | { readonly at: "password"; readonly name: string }
  /** `turn` is the attempt number; see `tokenCall`. */
  | ({
      readonly at: "token";
      readonly ticket: EtcdTicket;
      readonly turn: number;
      readonly deadline: Micros;
    } & Authenticating)
  | { readonly at: "program"; readonly state: unknown };

interface Link {
  readonly config: EtcdClientConfig;
  readonly number: number;
}

interface Saved {
  readonly tool: Tool;
  readonly sleepsUntil: Micros | null;
  readonly user: Ctl["user"];
  readonly args: readonly string[];
  readonly stdin: StdinState;
  readonly phase: Phase;
  readonly format: Ctl["format"];
  readonly link: Link | null;
  readonly client: unknown;
  readonly concurrency: unknown;
}

export class CtlInvocation {
  readonly tool: Tool;
  readonly args: readonly string[];
  readonly stdin: Stdin;
  readonly #host: CtlHost;
  readonly #ctl: Ctl | null = null;
  readonly #path: Path = [];
  readonly #given: readonly string[] = [];
  readonly #command: CtlCommand | null = null;
  #phase: Phase = { at: "check" };
  #link: Link | null = null;
  #client: EtcdClient | null = null;
  #concurrency: Concurrency | null = null;
  /** The awake time of the current input. */
  #now: Micros = 0;
  #sleepsUntil: Micros | null = null;
  /** The exit code; null while running. */
  #code: number | null = null;

  constructor(tool: Tool, args: readonly string[], stdin: Stdin, host: CtlHost) {
    this.tool = tool;
    this.args = args;
    this.stdin = stdin;
    this.#host = host;
    const found = resolve(treeOf(tool, toolRulesOf(host.release)), args);
    if (found.type !== "run" || found.path.at(-1)?.name === "help") return;
    const { path } = found;
    this.#path = path;
    this.#given = found.flags.changed;
    this.#command = present(COMMANDS[tool][pathText(path.slice(1))], "each command of the tree has a program");
    // Other commands may use any member, so that they survive a crash. These act on each endpoint.
    const asksFirst =
      host.asksFirstEndpoint &&
      /^(?:endpoint|defrag)$/.test(path[1]?.name ?? "") &&
      found.flags.values["cluster"] !== true;
    const endpoints = asksFirst ? host.endpoints?.split(",")[0] : host.endpoints;
    const preset: Readonly<Record<string, string>> =
      typeof endpoints === "string" ? { ETCDCTL_ENDPOINTS: endpoints } : {};
    const flags = tool === "etcdctl" ? withEnvironment(path, found.flags, { ...preset, ...host.env }) : found.flags;
    const sleepMicros = (span: Micros): void => {
      this.#sleepsUntil = this.#now + span;
    };
    this.#ctl = new Ctl({
      ...host,
      tool,
      raw: args,
      flags,
      stdin,
      sleep: sleepMicros,
      isAsleep: () => this.#sleepsUntil !== null,
    });
  }

  /** The exit code; null while running. */
  get code(): number | null {
    return this.#code;
  }

  /** Whether the command exited because of invalid arguments or input, before sending any request. */
  get wasWrong(): boolean {
    if (this.#ctl === null) return this.#code === EXIT.error;
    const state = this.#phase.at === "program" ? this.#phase.state : null;
    if (this.#command?.isReading?.(state) === true) return true;
    return this.#code === EXIT.invalidInput || this.#code === EXIT.badFeature || this.#code === EXIT.badArgs;
  }

  get isBlocking(): boolean {
    if (this.#ctl === null || this.#phase.at !== "program" || this.#code !== null) return false;
    return this.#command?.isBlocking?.(this.#ctl, this.#phase.state) === true;
  }

  get isQueued(): boolean {
    if (this.#ctl === null || this.#phase.at !== "program" || this.#code !== null) return false;
    return this.#command?.isQueued?.(this.#ctl, this.#phase.state) === true;
  }

  /** The command's full name, such as `lease grant`. */
  get name(): string {
    return pathText(this.#path.slice(1));
  }

  /** The times at which the invocation must be woken. */
  timers(): readonly Micros[] {
    if (this.#code !== null) return [];
    return running([...(this.#client?.timers() ?? []), this.#concurrency?.wakeAt() ?? null, this.#sleepsUntil]);
  }

  begin(stamp: Stamp): void {
    this.#guard(stamp, () => {
      if (this.#ctl === null) return this.#explain();
      this.#check(stamp);
    });
  }

  /** Passes a process input to the client, if there is one. */
  on(input: ProcessInput, stamp: Stamp): void {
    this.#guard(stamp, () => {
      if (this.#client !== null) this.#deliver(this.#client.on(input, stamp), stamp);
      if (this.#sleepsUntil === null || stamp.awake < this.#sleepsUntil) return;
      this.#sleepsUntil = null;
      if (this.#phase.at === "checked") this.#prepare(stamp);
      else this.onStdin(stamp);
    });
  }

  /** Called when standard input has more data or reaches EOF. */
  onStdin(stamp: Stamp): void {
    this.#guard(stamp, () => {
      if (this.#phase.at === "check") this.#check(stamp);
      else if (this.#phase.at === "password") this.#password(this.#phase.name, stamp);
      else if (this.#phase.at === "program") this.#notify({ type: "input" }, stamp);
    });
  }

  onProgramExit(code: number, stamp: Stamp): void {
    this.#guard(stamp, () => this.#notify({ type: "program-exit", code }, stamp));
  }

  #notify(outcome: CtlOutcome, stamp: Stamp): void {
    // The client's clock advances only with its inputs, so wake it first.
    if (this.#client !== null) this.#deliver(this.#client.on({ type: "wake" }, stamp), stamp);
    this.#deliverToCommand(outcome);
    this.#settle(stamp);
  }

  interrupt(stamp: Stamp, signal: Signal): void {
    this.#guard(stamp, () => {
      const phase = this.#phase;
      const ctl = this.#ctl;
      if (phase.at !== "program" || ctl === null || this.#command?.interrupt === undefined)
        throw new Exit(EXIT.signalled);
      if (this.#client !== null) this.#deliver(this.#client.on({ type: "wake" }, stamp), stamp);
      if (this.#phase.at !== "program") return;
      const state = this.#command.interrupt(ctl, this.#phase.state, signal);
      if (state === null) throw new Exit(EXIT.signalled);
      this.#phase = { at: "program", state };
      this.#settle(stamp);
    });
  }

  checkpoint(): unknown {
    const saved: Saved = {
      tool: this.tool,
      sleepsUntil: this.#sleepsUntil,
      user: this.#ctl?.user ?? null,
      args: this.args,
      stdin: this.stdin.checkpoint(),
      phase: this.#phase,
      format: this.#ctl?.format ?? "simple",
      link: this.#link,
      client: this.#client?.checkpoint() ?? null,
      concurrency: this.#concurrency?.checkpoint() ?? null,
    };
    return saved;
  }

  static restore(checkpoint: unknown, host: CtlHost, keyboard: Keyboard): CtlInvocation {
    const { tool, sleepsUntil, user, args, stdin, phase, format, link, client, concurrency } = checkpoint as Saved;
    const run = new CtlInvocation(tool, args, new Stdin(stdin, stdin.isTerminal ? keyboard : null), host);
    run.#phase = phase;
    run.#sleepsUntil = sleepsUntil;
    if (run.#ctl !== null) {
      run.#ctl.format = format;
      run.#ctl.user = user;
    }
    if (link === null) return run;
    run.#attach(link);
    run.#client?.restore(client);
    run.#concurrency?.restore(concurrency);
    return run;
  }

  #guard({ awake }: Stamp, step: () => void): void {
    this.#now = awake;
    if (this.#code !== null) return;
    try {
      step();
    } catch (thrown) {
      if (!(thrown instanceof Exit)) throw thrown;
      this.#code = thrown.code;
    }
  }

  #explain(): never {
    const { stdout, stderr, code } = explain(this.tool, this.#host.release, this.args);
    this.#host.write("stdout", fromText(stdout));
    this.#host.write("stderr", fromText(stderr));
    throw new Exit(code);
  }

  #check(stamp: Stamp): void {
    const [ctl, command] = [this.#ctl, this.#command];
    assert(ctl !== null && command !== null, "what is checked is a command");
    if (command.check?.(ctl) === false) return;
    this.#phase = { at: "checked" };
    if (!ctl.isAsleep) this.#prepare(stamp);
  }

  #prepare(stamp: Stamp): void {
    const [ctl, command] = [this.#ctl, this.#command];
    assert(ctl !== null && command !== null, "what was checked is a command");
    if (command.needs === "none") return this.#start(stamp);
    refuseConflicts(ctl, this.#path, this.#given);
    if (command.debugs?.(ctl) !== false) printDebug(ctl, this.#path);
    const user = credentials(ctl);
    if (user.password === null) {
      ctl.promptPassword("Password: ");
      this.#phase = { at: "password", name: user.name };
      return this.#password(user.name, stamp);
    }
    this.#connect(user, stamp);
  }

  #password(name: string, stamp: Stamp): void {
    const known = this.#host.article?.passwordOf(name) ?? null;
    this.stdin.wanted = { is: "password", prompt: "login", user: name, known };
    const line = this.stdin.lastLine();
    if (line === null) return;
    this.#ctl?.print("\n");
    this.#connect({ name, password: toText(line) }, stamp);
  }

  /** Creates the client. clientv3 requests a token only if it has both a user name and a password. */
  #connect({ name, password: given }: CtlCredentials, stamp: Stamp): void {
    if (given) this.#host.onPassword(given);
    const password = given && (this.#host.article?.loginPassword(name, given) ?? given);
    const user = name === "" || password === null || password === "" ? null : { name, password };
    const [ctl, command] = [this.#ctl, this.#command];
    assert(ctl !== null && command !== null, "who connects is a command");
    settleFormat(ctl);
    checkCertificates(ctl);
    const problem = clientProblem(ctl);
    if (problem !== null && command.isPerEndpoint?.(ctl) !== true) return ctl.fail(EXIT.badConnection, problem);
    ctl.user = user;
    this.#open(null, stamp);
    if (user === null) return this.#start(stamp);
    this.#askForToken(user, 0, this.#requireClient().now + ctl.number("dial-timeout"));
  }

  /** Returns false when no endpoint is left to try. */
  #askForToken({ name, password }: Authenticating, turn: number, deadline: Micros): boolean {
    const client = this.#requireClient();
    const { config } = present(this.#link, "the link of a run that has a client");
    const options = tokenCall(config, turn, deadline - client.now);
    if (options === null) return false;
    const ticket = client.call("Auth/Authenticate", { name, password }, options);
    this.#phase = { at: "token", name, password, ticket, turn, deadline };
    return true;
  }

  #requireClient(): EtcdClient {
    return present(this.#client, "the client of a run that has one");
  }

  #open(user: EtcdClientConfig["user"], stamp: Stamp): void {
    const ctl = present(this.#ctl, "the run that connects");
    this.#attach({
      config: clientConfig(ctl, user, this.#path.at(-1) as Path[number], this.#host.release),
      number: this.#host.number(),
    });
    const settings = { preVote: true, checkQuorum: true, readOnly: "safe", broken: [] } as const;
    this.#requireClient().on({ type: "boot", incarnation: this.#link?.number ?? 0, files: [], settings }, stamp);
  }

  #attach(link: Link): void {
    const { id, rng, out, engine, release } = this.#host;
    const env: Env = { id, rng, out, ...(engine !== undefined && { engine }) };
    this.#link = link;
    this.#client = new EtcdClient(link.config, env);
    this.#concurrency = new Concurrency(this.#client, out.emit, { release });
    this.#ctl?.connect(this.#client, this.#concurrency);
  }

  #start(stamp: Stamp): void {
    const [ctl, command] = [this.#ctl, this.#command];
    assert(ctl !== null && command !== null, "what starts is a command");
    this.#phase = { at: "program", state: command.start(ctl) };
    this.#settle(stamp);
  }

  /** Delivers the outcomes that need no further input. */
  #settle(stamp: Stamp): void {
    if (this.#client !== null) this.#deliver(this.#client.take(), stamp);
  }

  #deliver(outcomes: readonly ClientOutcome[], stamp: Stamp): void {
    let pending = outcomes;
    for (;;) {
      const own = this.#concurrency?.take(pending) ?? pending;
      for (const outcome of own) {
        if (this.#phase.at === "token") this.#onToken(outcome, stamp);
        else this.#deliverToCommand(outcome);
      }
      pending = this.#client?.take() ?? [];
      if (pending.length === 0 && own.length === 0) return;
    }
  }

  #deliverToCommand(outcome: CtlOutcome): void {
    if (this.#phase.at !== "program" || this.#command?.on === undefined || this.#ctl === null) return;
    this.#phase = { at: "program", state: this.#command.on(this.#ctl, this.#phase.state, outcome) };
  }

  #onToken(outcome: CtlOutcome, stamp: Stamp): void {
    const phase = this.#phase;
    if (phase.at !== "token" || (outcome.type !== "answer" && outcome.type !== "failed")) return;
    if (outcome.ticket !== phase.ticket) return;
    const error = outcome.type === "failed" ? outcome.error : null;
    const unwanted = error !== null && errorName(error) === "AuthNotEnabled";
    const ctl = present(this.#ctl, "the run that connects");
    if (error !== null && !unwanted) {
      if (this.#askForToken(phase, phase.turn + 1, phase.deadline)) return;
      if (this.#command?.refused === undefined) return ctl.fail(EXIT.badConnection, error);
      this.#phase = { at: "program", state: this.#command.refused(ctl, error) };
      return;
    }
    this.#open(unwanted ? null : { name: phase.name, password: phase.password }, stamp);
    this.#start(stamp);
  }
}
