/** The simulated psql terminal. Each input is sent as one query, as with `psql -c`, so it needs no semicolon. */
import type { ConsoleInput, ProcessId } from "../../bus/command.ts";
import { predates } from "../../bus/engine-rules.ts";
import type { Env, Process, ProcessInput, Stamp } from "../../bus/process.ts";
import { nearest } from "../../bus/timers.ts";
import { type ClientState, type PgQueryOutcome, PostgresClient } from "./core/client.ts";
import { formatResponse } from "./core/printing.ts";
import type { PgResponse } from "./core/protocol.ts";
import { RULES } from "./core/engine-rules.ts";

export interface PsqlConfig {
  readonly servers: readonly ProcessId[];
  readonly hasPool: boolean;
}

interface State {
  readonly direct: boolean;
  readonly host: { readonly server?: number };
  /** The last transaction status received. Null if the next query must connect first. */
  readonly status: PgResponse["status"];
}

const PROMPTS = { I: "postgres=#", T: "postgres=*#", E: "postgres=!#" };
const PRINTED_MAX = 20_000;
const HELP = [
  "\\c - - n2        connect to that server, even if it is a replica",
  "\\c - - - 6432    connect through the pool; 5432 goes past it",
  "\\q               end the session; the next query begins another",
].join("\n");

export class Psql implements Process {
  readonly #config: PsqlConfig;
  readonly #env: Env;
  readonly #client: PostgresClient;
  #state: State = { direct: true, host: {}, status: null };

  constructor(config: PsqlConfig, env: Env) {
    this.#config = config;
    this.#env = env;
    this.#client = new PostgresClient(config.servers, env);
  }

  step(input: ProcessInput, stamp: Stamp): void {
    this.#client.on(input, stamp);
    if (input.type === "asked" && input.ask.type === "console") this.#onTypedInput(input.ask.input);
    for (const result of this.#client.take()) this.#show(result);
  }

  flush({ mono, awake }: Stamp): void {
    this.#env.out.wake(nearest(this.#client.timers().map((at) => at + awake - mono)));
  }

  checkpoint(): unknown {
    return [this.#state, { ...this.#client.state }];
  }

  restore(checkpoint: unknown): void {
    const [state, client] = checkpoint as [State, ClientState];
    this.#state = state;
    this.#client.state = { ...client };
  }

  #onTypedInput(input: ConsoleInput): void {
    const [call] = this.#client.state.calls;
    if (input.do === "interrupt" && call !== undefined) this.#client.cancel(call.n);
    if (input.do === "eof") this.#client.close();
    if (input.do !== "line") return;
    const text = input.text.trim();
    const isMeta = text.startsWith("\\");
    if (!isMeta) this.#query(text);
    this.#print(`${PROMPTS[this.#state.status ?? "I"]} ${text}`, true);
    if (isMeta) this.#print(this.#refusalOf(text) ?? this.#runMetaCommand(text.split(/\s+/)));
  }

  #query(sql: string): void {
    const { direct, host, status } = this.#state;
    this.#client.query(
      { sql, ...(status === null && { login: { name: `psql ${this.#env.id.slice(1)}`, direct }, ...host }) },
      null,
    );
  }

  /** Refuses a backslash command rather than ignore a part of it. */
  #refusalOf(text: string): string | null {
    if (predates(RULES.refusesWholeMetaCommand, this.#env)) return null;
    if (text.includes("\n")) return "Nothing ran. Enter a backslash command by itself.";
    const [command, ...args] = text.split(/\s+/);
    const isOtherLogin = args.length > 4 || args.slice(0, 2).some((name) => name !== "-" && name !== "postgres");
    return command === "\\c" && isOtherLogin ? "This simulation has only the database and the user postgres." : null;
  }

  #runMetaCommand([command, , , host = "-", port = "5432"]: readonly string[]): string {
    const { servers, hasPool } = this.#config;
    if (command === "\\?") return HELP;
    const refusal = predates(RULES.refusesWholeMetaCommand, this.#env)
      ? `Lockstep's psql leaves out ${command}`
      : `${command} is not supported in this simulation`;
    if (command !== "\\q" && command !== "\\c") return `${refusal}. Try \\? for help.`;
    const server = servers.indexOf(host as ProcessId);
    if (host !== "-" && server < 0)
      return `could not translate host name "${host}" to address: Name or service not known`;
    if (port !== "5432" && !(port === "6432" && hasPool))
      return `connection to port ${port} failed: Connection refused`;
    this.#client.close();
    this.#state = { direct: port === "5432", host: server < 0 ? {} : { server }, status: null };
    return "";
  }

  #show(result: PgQueryOutcome): void {
    this.#state = { ...this.#state, status: "answer" in result ? result.answer.status : null };
    this.#print("answer" in result ? formatResponse(result.answer) : result.failure);
  }

  #print(all: string, isEcho = false): void {
    const text = all.length > PRINTED_MAX ? `${all.slice(0, PRINTED_MAX)}…` : all;
    const prompt = this.#client.state.calls.length > 0 ? null : PROMPTS[this.#state.status ?? "I"];
    this.#env.out.emit?.({ type: "terminal-printed", text, isEcho, prompt });
  }
}
