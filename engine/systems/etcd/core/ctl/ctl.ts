/**
 * The context of an etcdctl command: arguments, standard input, client and output.
 *
 * A command is a state machine over plain data that receives the outcomes of its requests. It exits by throwing `Exit`,
 * which models os.Exit.
 */
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { type Bytes, fromText, toText } from "../api/bytes.ts";
import { codeName, CODES, type EtcdError } from "../api/errors.ts";
import type { RequestOf, UnaryMethod } from "../api/methods.ts";
import type { EtcdTicket } from "../client/channel.ts";
import type { ClientOutcome, EtcdClient } from "../client/client.ts";
import type { EtcdClientConfig } from "../client/config.ts";
import type { Concurrency, ConcurrencyOutcome } from "../concurrency/client.ts";
import type { EtcdRelease } from "../releases.ts";
import type { Files } from "../shell/files.ts";
import type { Signal } from "../shell/job.ts";
import type { ConsoleMessage } from "../shell/messages.ts";
import { findLookalikeInLine, plainSpaces } from "../shell/pasted-characters.ts";
import type { Stdin, Wanted } from "../shell/stdin.ts";
import type { FlagValues } from "./cobra/flags.ts";
import type { Format, Printable } from "./format/printable.ts";
import { render } from "./format/render.ts";
import { type ToolRules, toolRulesOf } from "./rules.ts";
import type { Tool } from "./tree/index.ts";

/** Exit codes (etcdctl/ctlv3/command/error.go). */
export const EXIT = {
  success: 0,
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArgs: 128,
  /** The shell's exit code for a command ended by Ctrl-C. */
  signalled: 130,
} as const;

/** Thrown to end the command with an exit code. */
export class Exit {
  readonly code: number;
  constructor(code: number) {
    this.code = code;
  }
}

export type CtlOutcome =
  | ClientOutcome
  | ConcurrencyOutcome
  /** Standard input has more data, or has reached EOF. */
  | { readonly type: "input" }
  /** The program that the command has spawned has ended. */
  | { readonly type: "program-exit"; readonly code: number };

/** A command's implementation: a state machine over the plain data `S`. */
export interface CtlCommand<S = unknown> {
  /** Validates the arguments before a client is created. Returns false if more input is needed. */
  readonly check?: (ctl: Ctl) => boolean | void;
  readonly needs: "client" | "none";
  readonly start: (ctl: Ctl) => S;
  /** @returns the state after the outcome */
  readonly on?: (ctl: Ctl, state: S, outcome: CtlOutcome) => S;
  /** False if `--debug` prints nothing for this command. */
  readonly debugs?: (ctl: Ctl) => boolean;
  /** The command creates one client per endpoint, so an empty endpoint list is not an error. */
  readonly isPerEndpoint?: (ctl: Ctl) => boolean;
  /** Overrides the handling of a failed authentication. */
  readonly refused?: (ctl: Ctl, error: EtcdError) => S;
  /** Whether the command still expects lines of input. `state` is null before it starts. */
  readonly isReading?: (state: S | null) => boolean;
  /** Whether it runs until it is stopped, and has got so far that a command in another terminal cannot overtake it. */
  readonly isBlocking?: (ctl: Ctl, state: S) => boolean;
  /** Whether it waits for a lock under which it will run a program. */
  readonly isQueued?: (ctl: Ctl, state: S) => boolean;
  /** Overrides the handling of Ctrl-C and of `timeout`. Returning null exits at once. */
  readonly interrupt?: (ctl: Ctl, state: S, signal: Signal) => S | null;
}

/** Erases the state type. The runner only ever passes a command its own state. */
export const command = <S>(of: CtlCommand<S>): CtlCommand => of as CtlCommand;

export interface ArticleHooks {
  readonly onCertificates: () => void;
  readonly onPassword: (user: string, password: string, isSupplied: boolean) => void;
  readonly passwordOf: (user: string) => string | null;
  /** The password to send in place of the given one. */
  readonly loginPassword: (user: string, given: string) => string;
}

export interface CtlEnvironment {
  readonly tool: Tool;
  readonly release: EtcdRelease;
  /** Shows a hint to the user. Null if the command was not typed at the shell. */
  readonly say: ((message: ConsoleMessage) => void) | null;
  /** Set if the command may come from an article, whose certificates and folders do not exist here. */
  readonly article: ArticleHooks | null;
  /** Receives each text that the command takes for a password, so that a shared run can be masked. */
  readonly onPassword: (password: string) => void;
  /** Starts a program in a shell of its own, if that shell has it. Returns whether it did. */
  readonly spawn: (args: readonly string[], env: Readonly<Record<string, string>>) => boolean;
  readonly sleep: (span: Micros) => void;
  readonly isAsleep: () => boolean;
  /** The unparsed arguments, including flags. */
  readonly raw: readonly string[];
  readonly flags: FlagValues;
  readonly env: Readonly<Record<string, string>>;
  readonly stdin: Stdin;
  readonly files: Files;
  readonly write: (stream: "stdout" | "stderr", text: Bytes) => void;
  /** Maps `host:port` to a process. */
  readonly resolve: (endpoint: string) => ProcessId;
}

/** Formats an error as clientv3 does: errors that it does not recognize keep gRPC's "rpc error" form. */
export function errorText(error: EtcdError): string {
  const { code, message } = error;
  const isForeign =
    code === CODES.Unknown
      ? /^auth: |^(context deadline exceeded|raft proposal dropped)$/.test(message)
      : GRPC_ERRORS.has(code) && !message.startsWith("etcdserver: ");
  return isForeign ? statusText(error) : message;
}

const GRPC_ERRORS: ReadonlySet<number> = new Set([CODES.ResourceExhausted, CODES.Unimplemented, CODES.Unavailable]);

export const statusText = (error: EtcdError): string => `rpc error: code = ${codeName(error)} desc = ${error.message}`;

export interface CallLimits {
  /** The deadline of the caller's context; null for none. */
  readonly deadline: Micros | null;
  /** Sends the call only to this endpoint. */
  readonly endpoint?: string;
}

export class Ctl {
  readonly tool: Tool;
  readonly release: EtcdRelease;
  readonly rules: ToolRules;
  readonly raw: readonly string[];
  readonly words: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly stdin: Stdin;
  readonly files: Files;
  readonly #environment: CtlEnvironment;
  format: Format = "simple";
  valueOnly = false;
  /** The credentials given, whether or not auth is enabled. */
  user: EtcdClientConfig["user"] = null;
  #client: EtcdClient | null = null;
  #concurrency: Concurrency | null = null;

  constructor(around: CtlEnvironment) {
    this.#environment = around;
    this.tool = around.tool;
    this.release = around.release;
    this.rules = toolRulesOf(around.release);
    this.raw = around.raw;
    this.words = around.flags.words;
    this.env = around.env;
    this.stdin = around.stdin;
    this.files = around.files;
  }

  onPassword(password: string): void {
    this.#environment.onPassword(password);
  }

  /** A copy of this context with other flags and arguments, for a request inside `txn`. */
  withFlags(flags: FlagValues): Ctl {
    return new Ctl({ ...this.#environment, flags });
  }

  connect(client: EtcdClient, concurrency: Concurrency): void {
    this.#client = client;
    this.#concurrency = concurrency;
  }

  get client(): EtcdClient {
    if (this.#client === null) throw new Error("a command that needs a client says so");
    return this.#client;
  }

  get concurrency(): Concurrency {
    if (this.#concurrency === null) throw new Error("a command that needs a client says so");
    return this.#concurrency;
  }

  /** Suspends the command, which then receives an `input` outcome. */
  sleep(span: Micros): void {
    this.#environment.sleep(span);
  }

  get isAsleep(): boolean {
    return this.#environment.isAsleep();
  }

  /** @returns whether the program has started. The command then receives a `program-exit` outcome. */
  spawn(args: readonly string[], env: Readonly<Record<string, string>>): boolean {
    return this.#environment.spawn(args, env);
  }

  get article(): CtlEnvironment["article"] {
    return this.#environment.article;
  }

  // ── command line ──

  bool(name: string): boolean {
    return this.#environment.flags.values[name] === true;
  }

  text(name: string): string {
    return String(this.#environment.flags.values[name] ?? "");
  }

  number(name: string): number {
    return Number(this.#environment.flags.values[name] ?? 0);
  }

  list(name: string): readonly string[] {
    return (this.#environment.flags.values[name] ?? []) as readonly string[];
  }

  given(name: string): boolean {
    return this.#environment.flags.changed.includes(name);
  }

  /** A positional argument as a byte string. */
  bytes(index: number): Bytes {
    return fromText(this.words[index] ?? "");
  }

  resolve(given: string): ProcessId {
    const endpoint = given.trim();
    // For an address without a scheme, `--insecure-transport` decides whether TLS is used.
    const isSecure = !endpoint.includes("://") && !this.bool("insecure-transport");
    return this.#environment.resolve(isSecure ? `https://${endpoint}` : endpoint);
  }

  /** Reads the next line of input as a command. Normalizes pasted spaces and warns of lookalikes, as the shell does. */
  commandLine(wanted: Wanted): Bytes | null {
    this.stdin.wanted = wanted;
    const line = this.stdin.line();
    if (line === null || this.#environment.say === null) return line;
    const plain = plainSpaces(toText(line));
    const found = findLookalikeInLine(plain);
    if (found !== null) this.hint({ rule: "look", figures: { ...found } });
    return fromText(plain);
  }

  // ── calls ──

  /** The deadline for a call that starts now, according to `--command-timeout`. */
  deadline(): Micros {
    return this.client.now + Math.max(0, this.number("command-timeout"));
  }

  call<M extends UnaryMethod>(method: M, body: Partial<RequestOf<M>>, { deadline, endpoint }: CallLimits): EtcdTicket {
    const timeout = deadline === null ? null : Math.max(0, deadline - this.client.now);
    const where = endpoint === undefined ? {} : { endpoint: this.resolve(endpoint) };
    return this.client.call(method, body, { timeout, ...where });
  }

  // ── output ──

  print(text: Bytes): void {
    this.#environment.write("stdout", text);
  }

  printError(text: Bytes): void {
    this.#environment.write("stderr", text);
  }

  hint(message: ConsoleMessage): void {
    this.#environment.say?.(message);
  }

  /** Prompts for a password. The real tool turns echo off and on with `stty`, which fails without a terminal. */
  promptPassword(prompt: string): void {
    this.print(fromText(prompt));
    if (!this.stdin.isTerminal) this.printError("stty: 'standard input': Inappropriate ioctl for device\n".repeat(2));
  }

  /** Prints a response in the selected format, or exits if the format does not support it. */
  show(shown: Printable): void {
    const style = { format: this.format, hex: this.bool("hex"), valueOnly: this.valueOnly, rules: this.rules };
    const rendered = render(shown, style);
    if (rendered.type === "text") {
      this.print(rendered.stdout);
      return this.printError(rendered.stderr);
    }
    if (rendered.type === "panic")
      return this.panic("runtime error: invalid memory address or nil pointer dereference");
    return this.fail(EXIT.badFeature, rendered.why ?? `${this.format} not supported as output format`);
  }

  // ── exiting ──

  exit(code: number = EXIT.success): never {
    throw new Exit(code);
  }

  fail(code: number, error: string | EtcdError): never {
    this.printError(fromText(`Error: ${typeof error === "string" ? error : errorText(error)}\n`));
    throw new Exit(code);
  }

  /** Prints a Go panic and exits. */
  panic(why: string, kind: "panic" | "fatal error" = "panic"): never {
    this.printError(fromText(`${kind}: ${why}\n\ngoroutine 1 [running]:\nmain.main()\n`));
    throw new Exit(EXIT.badConnection);
  }
}
