/** The console process: a simulated client machine that runs a shell with etcdctl and etcdutl, and has its own files. */
import { type Rng, rngFromState, type RngState } from "../../../../base/rng.ts";
import type { ConsoleInput } from "../../../../bus/command.ts";
import type { LaunchResult } from "../../../../bus/launch.ts";
import { type Env, type Process, type ProcessInput, type Stamp } from "../../../../bus/process.ts";
import { nearest } from "../../../../bus/timers.ts";
import { areBytes, type Bytes, fromText } from "../api/bytes.ts";
import { engineRulesOf } from "../shell/engine-rules.ts";
import type { Variables } from "../shell/expand.ts";
import { Files } from "../shell/files.ts";
import { type ConsoleMessage, formatMessage } from "../shell/messages.ts";
import { type Keyboard, Stdin } from "../shell/stdin.ts";
import { Article, type ArticleState } from "./article.ts";
import type { ConsoleConfig, ConsoleEvent } from "./console-types.ts";
import { Starter, type StarterState } from "./server/starter.ts";
import { type Machine, Session, type SessionState } from "./session.ts";
import { Terminal, type TerminalMessage, type TerminalState } from "./terminal.ts";

interface Saved {
  readonly rng: RngState;
  readonly incarnation: number;
  readonly clients: number;
  readonly files: readonly (readonly [string, Bytes])[];
  readonly article: ArticleState | undefined;
  readonly session: SessionState;
  readonly terminal: TerminalState;
  readonly starter: StarterState;
  readonly waiting: { readonly lines: number; readonly isOpen: boolean };
}

interface Parts {
  readonly machine: Machine;
  readonly session: Session;
  readonly terminal: Terminal;
}

export class Console implements Process {
  readonly #config: ConsoleConfig;
  readonly #env: Env;
  readonly #emit: ((event: ConsoleEvent) => void) | null;
  readonly #starter: Starter;
  #parts: Parts;
  #waiting = { lines: 0, isOpen: false };

  constructor(config: ConsoleConfig, env: Env) {
    this.#config = config;
    this.#env = env;
    this.#emit = env.out.emit;
    this.#parts = this.#newParts(env.rng);
    this.#starter = new Starter(env.out, {
      say: this.#say,
      print: (text, byShell) =>
        byShell ? this.#parts.session.shell.print("stdout", text) : this.#write("stdout", text),
      exit: (code) => this.#parts.session.onProgramExit(code),
    });
  }

  step(input: ProcessInput, stamp: Stamp): void {
    const { machine, session, terminal } = this.#parts;
    const passwords = machine.article?.state.passwords;
    machine.stamp = stamp;
    if (input.type === "boot") {
      machine.incarnation = input.incarnation;
      terminal.greet();
    } else if (input.type === "asked") {
      if (input.ask.type === "console") this.#onInput(input.ask.input, stamp);
    } else if (input.type !== "message") session.on(input);
    else if (typeof input.message === "object") terminal.onMessage(input.from, input.message as TerminalMessage);
    else this.#starter.onLaunchResult(input.from, input.message as LaunchResult, machine.files);
    terminal.advance(passwords);
    const { lines, isOpen } = session.shell.waiting;
    if (lines !== this.#waiting.lines || isOpen !== this.#waiting.isOpen) {
      this.#waiting = { lines, isOpen };
      this.#emit?.({ type: "console-waits", lines, isOpen });
    }
    const timers = session.timers();
    this.#env.out.wake(nearest(timers), timers);
  }

  flush(): void {}

  checkpoint(): unknown {
    const { machine, session, terminal } = this.#parts;
    const saved: Saved = {
      rng: machine.rng.state(),
      incarnation: machine.incarnation,
      clients: machine.clients,
      files: machine.files.checkpoint(),
      article: machine.article?.state,
      session: session.checkpoint(),
      terminal: terminal.state,
      starter: this.#starter.state,
      waiting: this.#waiting,
    };
    return saved;
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as Saved;
    this.#parts = this.#newParts(rngFromState(saved.rng), saved.files);
    const { machine, session, terminal } = this.#parts;
    machine.incarnation = saved.incarnation;
    machine.clients = saved.clients;
    if (machine.article && saved.article) machine.article.state = saved.article;
    session.restore(saved.session);
    terminal.state = saved.terminal;
    this.#starter.state = saved.starter;
    this.#waiting = saved.waiting;
  }

  #newParts(rng: Rng, stored?: Saved["files"]): Parts {
    const config = this.#config;
    const env = this.#env;
    const rules = engineRulesOf(env);
    const files = new Files(rules, stored);
    const article =
      !rules.mapsAddresses || config.endpoints === null ? null : new Article(config.addresses, config.endpoints);
    const stamp = { mono: 0, wall: 0, awake: 0 };
    const machine = { config, env, rules, files, rng, article, stamp, incarnation: 0, clients: 0 };
    const session = new Session(machine, {
      write: this.#write,
      say: this.#say,
      echo: (by, text) => this.#emit?.({ type: "console-read", by, text }),
      onStart: (args) => this.#emit?.({ type: "console-started", args }),
      onExit: (code, wasTool) => {
        if (wasTool) this.#starter.emitBackups(files);
        this.#emit?.({ type: "console-exit", code });
        this.#parts.terminal.onExit();
      },
      startServer: (args, variables) => this.#startServer(args, variables, true),
    });
    return { machine, session, terminal: new Terminal(machine, session, this.#say) };
  }

  #onInput(input: ConsoleInput, stamp: Stamp): void {
    const { machine, session, terminal } = this.#parts;
    const { shell, run } = session;
    switch (input.do) {
      case "run":
        if (input.args[0] === "etcd") return this.#startServer(input.args, {}, false);
        if (run === null)
          session.start(
            "etcdctl",
            input.args,
            piped(input.stdin, shell.keyboard),
            shell.environmentFor(input.args),
            false,
          );
        return;
      case "line":
        shell.enter(`${input.text}\n`, { isMovable: machine.rules.movesTypedLines, isTyped: true });
        return run?.onStdin(stamp);
      case "paste":
      case "submit":
        shell.enter(`${input.text}\n`, { isMovable: true });
        // Later commands need the user that this one adds, so they must not overtake it in another terminal.
        if (shell.wantsPassword && machine.rules.siftsPastedInput) return run?.onStdin(stamp);
        return input.do === "submit" && shell.wantsInput ? terminal.passOn() : run?.onStdin(stamp);
      case "type":
        shell.enter(input.text, { isTyped: true });
        return run?.onStdin(stamp);
      case "eof":
        shell.end();
        return run?.onStdin(stamp);
      case "interrupt":
        shell.interrupt();
        return session.interrupt();
    }
  }

  #startServer([, ...args]: readonly string[], env: Variables, byShell: boolean): void {
    const { release, addresses } = this.#config;
    const { engine } = this.#env;
    const { files } = this.#parts.machine;
    const context = { files, env, release, machines: Object.values(addresses), ...(engine && { engine }) };
    this.#starter.start(args, context, byShell);
  }

  #write = (stream: "stdout" | "stderr", text: Bytes): void => {
    if (text !== "") this.#emit?.({ type: "console-output", stream, text });
  };

  #say = (said: ConsoleMessage): void => {
    this.#emit?.({ type: "console-output", stream: "stderr", text: fromText(`${formatMessage(said)}\n`), said });
  };
}

/** Piped input is a complete byte string. Text that is not a byte string is encoded as UTF-8. */
function piped(stdin: string | null, keyboard: Keyboard): Stdin {
  if (stdin === null) return Stdin.terminal(keyboard);
  return Stdin.pipe(areBytes(stdin) ? stdin : fromText(stdin));
}
