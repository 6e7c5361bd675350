/** A shell, and the one command that it runs. A command such as `lock NAME sleep 5` has a session of its own below it. */
import { assert } from "../../../../base/assert.ts";
import type { Rng } from "../../../../base/rng.ts";
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { type ConnectionId, type Env, type ProcessInput, type Stamp } from "../../../../bus/process.ts";
import { running } from "../../../../bus/timers.ts";
import { needsShell } from "../shell/commands.ts";
import type { EngineRules } from "../shell/engine-rules.ts";
import type { Variables } from "../shell/expand.ts";
import type { Files } from "../shell/files.ts";
import { NESTED_MAX } from "../shell/grammar.ts";
import type { Signal } from "../shell/job.ts";
import { Shell } from "../shell/shell.ts";
import type { Stdin } from "../shell/stdin.ts";
import type { ShellOutput, Tools } from "../shell/tools.ts";
import type { Article } from "./article.ts";
import { isEndless, releaseHint, toolFor } from "./complete.ts";
import type { ConsoleConfig } from "./console-types.ts";
import { type ArticleHooks, EXIT } from "./ctl.ts";
import { toolRulesOf } from "./rules.ts";
import { type CtlHost, CtlInvocation } from "./run.ts";
import { isServer } from "./server/start.ts";
import { TrackedOut } from "./tracked-out.ts";
import { typedIntoTxn } from "./transcript.ts";
import { type Tool, toolsOf } from "./tree/index.ts";

/** What all sessions of a console share. */
export interface Machine {
  readonly config: ConsoleConfig;
  readonly env: Env;
  readonly rules: EngineRules;
  readonly files: Files;
  readonly rng: Rng;
  /** Null if addresses and certificates are taken literally. */
  readonly article: Article | null;
  stamp: Stamp;
  incarnation: number;
  /** The number of clients that its commands have made. */
  clients: number;
}

export interface SessionOutput extends ShellOutput {
  readonly onStart?: (args: readonly string[]) => void;
  readonly onExit?: (code: number, wasTool: boolean) => void;
  readonly startServer?: (args: readonly string[], env: Variables) => void;
}

export interface SessionState {
  readonly connections: readonly ConnectionId[];
  readonly shell: unknown;
  readonly sleepsUntil: Micros | null;
  readonly child: SessionState | null;
  readonly started: Started;
  readonly run: unknown;
}

interface Started {
  /** False for a command that a button has started. */
  readonly byShell: boolean;
  /** The hint about an unknown address has been shown for this command. */
  readonly isHintShown: boolean;
  readonly variables: Variables;
}

export class Session {
  readonly shell: Shell;
  run: CtlInvocation | null = null;
  readonly #machine: Machine;
  readonly #output: SessionOutput;
  readonly #depth: number;
  readonly #out: TrackedOut;
  #started: Started = { byShell: false, isHintShown: false, variables: {} };
  /** When the current `sleep` ends, in awake time. */
  #sleepsUntil: Micros | null = null;
  #child: Session | null = null;

  constructor(machine: Machine, output: SessionOutput, depth = 0) {
    this.#machine = machine;
    this.#output = output;
    this.#depth = depth;
    this.#out = new TrackedOut(machine.env.out, machine.env.id);
    this.shell = new Shell(this.#tools(), output, machine.files, machine.rules);
  }

  /** The command takes a while, but ends by itself. */
  get isLasting(): boolean {
    if (this.shell.isLimited && this.#waitsForSignal) return true;
    return this.#sleepsUntil !== null || this.#child?.isLasting === true || this.run?.isQueued === true;
  }

  get isBlocking(): boolean {
    return this.#waitsForSignal && !this.shell.isLimited;
  }

  get #waitsForSignal(): boolean {
    return this.run?.isBlocking === true || this.#child?.isBlocking === true;
  }

  checkpoint(): SessionState {
    return {
      connections: [...this.#out.connections],
      shell: this.shell.checkpoint(),
      sleepsUntil: this.#sleepsUntil,
      child: this.#child?.checkpoint() ?? null,
      started: this.#started,
      run: this.run?.checkpoint() ?? null,
    };
  }

  restore({ connections, shell, sleepsUntil, child, started, run }: SessionState): void {
    this.#out.connections = new Set(connections);
    this.shell.restore(shell);
    this.#sleepsUntil = sleepsUntil;
    this.#started = started;
    if (run !== null) this.run = CtlInvocation.restore(run, this.#host(), this.shell.keyboard);
    if (child !== null) this.#newChild().restore(child);
  }

  start(tool: Tool, args: readonly string[], stdin: Stdin, variables: Variables, byShell: boolean): void {
    this.#output.onStart?.(args);
    this.#started = { byShell, isHintShown: false, variables };
    this.run = new CtlInvocation(tool, args, stdin, this.#host());
    this.run.begin(this.#machine.stamp);
  }

  on(input: ProcessInput): void {
    const child = this.#child;
    const isChilds = child !== null && "connection" in input && !this.#out.connections.has(input.connection);
    if (input.type === "closed") this.#out.connections.delete(input.connection);
    if (!isChilds) this.run?.on(input, this.#machine.stamp);
    if (isChilds || !("connection" in input)) child?.on(input);
  }

  /** A signal reaches the command's program too. */
  interrupt(signal: Signal = "interrupt"): void {
    if (this.#sleepsUntil !== null) this.onProgramExit(EXIT.signalled);
    this.#endChild();
    this.run?.interrupt(this.#machine.stamp, signal);
  }

  /** Reports the exit of a program that is not a `CtlInvocation`, such as `sleep`. */
  onProgramExit(code: number): void {
    this.#sleepsUntil = null;
    this.#output.onExit?.(code, false);
    this.shell.onExit(code, false);
  }

  /** When a command has exited, starts the next one. */
  advance(mayRead?: () => boolean): void {
    const { stamp } = this.#machine;
    const signal = this.shell.expire();
    if (signal !== null) this.interrupt(signal);
    if (this.#sleepsUntil !== null && this.#sleepsUntil <= stamp.awake) this.onProgramExit(EXIT.success);
    for (;;) {
      this.#reportRefusedConnections();
      if (this.run === null) this.shell.runQueued(mayRead);
      const { run } = this;
      if (run === null) return;
      this.#reportRefusedConnections();
      this.#advanceChild(run);
      if (run.code === null) return;
      this.run = null;
      this.#endChild();
      this.#out.hangUp();
      this.#output.onExit?.(run.code, true);
      if (this.#started.byShell) this.shell.onExit(run.code, run.wasWrong);
    }
  }

  timers(): readonly Micros[] {
    return [
      ...(this.run?.timers() ?? running([this.#sleepsUntil])),
      ...(this.#child?.timers() ?? []),
      ...this.shell.timers(),
    ];
  }

  #advanceChild(run: CtlInvocation): void {
    while (this.#child !== null && run.code === null) {
      this.#child.advance();
      const { code } = this.#child.shell;
      if (code === null) return;
      this.#child = null;
      run.onProgramExit(code, this.#machine.stamp);
    }
  }

  #endChild(): void {
    const child = this.#child;
    this.#child = null;
    if (child === null) return;
    child.#endChild();
    child.#out.hangUp();
  }

  #newChild(): Session {
    const output: SessionOutput = { write: this.#write, say: this.#output.say, echo: () => {} };
    return (this.#child = new Session(this.#machine, output, this.#depth + 1));
  }

  #write: ShellOutput["write"] = (stream, text) =>
    this.#started.byShell ? this.shell.print(stream, text) : this.#output.write(stream, text);

  #tools(): Tools {
    const { config, article, rules } = this.#machine;
    const { release, endpoints } = config;
    const { startServer } = this.#output;
    return {
      has: (name) => toolsOf(toolRulesOf(release)).includes(name as Tool),
      // `etcd` is not in the tool list, which is searched after `docker exec`, because containers are often named etcd.
      toolFor: (word, loosely) => (startServer && isServer(word) ? "etcd" : toolFor(word, loosely, release)),
      releaseHint: (name, args) => releaseHint(name, args, release, article !== null),
      start: (tool, args, stdin, env) =>
        tool === "etcd" ? startServer?.(args, env) : this.start(tool as Tool, args, stdin, env, true),
      sleep: (span) => {
        this.#output.onStart?.(["sleep"]);
        this.#sleepsUntil = this.#machine.stamp.awake + span;
      },
      isEndless: (args) => isEndless(args, release),
      clock: () => this.#machine.stamp,
      typedInto: (args, text) => typedIntoTxn(args, text, rules),
      // Tutorials set these variables to the members' addresses.
      preset: (name) => (/ENDPOINTS?$/.test(name) ? (endpoints ?? "127.0.0.1:2379") : null),
    };
  }

  #host(): CtlHost {
    const { env, rules, rng, files, config, article } = this.#machine;
    const { byShell, variables } = this.#started;
    const { say } = this.#output;
    const canSpawn = rules.spawnsPrograms && this.#depth < NESTED_MAX;
    return {
      id: env.id,
      rng,
      out: this.#out,
      ...(env.engine !== undefined && { engine: env.engine }),
      onPassword: (password) => env.onPassword?.(password),
      files,
      env: variables,
      endpoints: config.endpoints,
      asksFirstEndpoint: rules.asksFirstEndpoint,
      release: config.release,
      resolve: (endpoint) => this.#resolve(endpoint),
      write: this.#write,
      say: byShell ? say : null,
      article: byShell && article !== null ? this.#hooksOf(article) : null,
      spawn: (args, own) => {
        const starts = canSpawn && needsShell(args[0] ?? "", rules);
        if (starts) this.#newChild().shell.runDetached(args, own);
        return starts;
      },
      number: () => this.#nextClientNumber(),
    };
  }

  #hooksOf(article: Article): ArticleHooks {
    const { say } = this.#output;
    return {
      onCertificates: () => article.onCertificates(say),
      onPassword: (user, password, isSupplied) => {
        if (this.#machine.rules.siftsPastedInput) article.onPassword(user, password, isSupplied);
      },
      passwordOf: (user) => article.passwordOf(user),
      loginPassword: (user, given) => (this.shell.expectsLogin ? article.loginPassword(user, given, say) : given),
    };
  }

  /** A unique client number. It includes the incarnation, so connection names are not reused after a restart. */
  #nextClientNumber(): number {
    const machine = this.#machine;
    machine.clients += 1;
    // Advances the RNG, so that two invocations get different random sequences.
    machine.rng.below(2);
    assert(machine.clients < 1_000_000, "a console makes fewer clients");
    return machine.incarnation * 1_000_000 + machine.clients;
  }

  /** Resolves an endpoint, with or without a scheme. One that nobody has refuses the connection at once. */
  #resolve(given: string): ProcessId {
    const { config, env, article, rules } = this.#machine;
    const endpoint = rules.knowsBarePorts && /^:\d+$/.test(given) ? `127.0.0.1${given}` : given;
    const { byShell, isHintShown } = this.#started;
    const isArticles = byShell && article !== null;
    // A URL's path is ignored.
    const plain = /^http:\/\/([^/]+)(?:\/.*)?$/.exec(endpoint)?.[1] ?? endpoint;
    const found = isArticles ? article.resolve(endpoint, this.#output.say) : config.addresses[plain];
    if (found === undefined && byShell && !isHintShown) {
      this.#started = { ...this.#started, isHintShown: true };
      const known = config.endpoints ?? "127.0.0.1:2379";
      const rule = endpoint.startsWith("https:") && !isArticles ? "no-tls" : "no-machine";
      this.#output.say({ rule, figures: { address: endpoint, known } });
    }
    return found ?? env.id;
  }

  #reportRefusedConnections(): void {
    const { refused } = this.#out;
    for (let connection = refused.shift(); connection !== undefined; connection = refused.shift())
      this.run?.on({ type: "closed", connection, reset: true }, this.#machine.stamp);
  }
}
