/** Stands in for `ioredis`: a method for each command, scripts, pipelines and transactions. */
import { createHash } from "crypto";
import { fail, unsupported } from "../kernel.ts";
import { commandOf, isCommand, ReplyError, resultOf } from "./command.ts";
import { Connection } from "./connection.ts";
import { optionsOf } from "./options.ts";

export { ReplyError };

type Method = (...args: unknown[]) => unknown;
type Outcome = [error: unknown, value?: unknown];
type Call = readonly [name: string, ...args: unknown[]];

const MISSING = /Buffer$|Stream$|^(monitor|sendCommand|addBuiltinCommand|createBuiltinCommand|getBuiltinCommands)$/;

/** Calls a trailing callback, as every method of the real package does. */
function withCallback(args: unknown[], run: (args: unknown[]) => Promise<unknown>): Promise<unknown> {
  const listener = typeof args.at(-1) === "function" ? (args.pop() as Method) : undefined;
  const result = run(args);
  if (listener !== undefined) result.then((value) => listener(null, value), listener).catch(fail);
  return result;
}

/** Gives the objects behind this prototype a method for each command. There are hundreds, so they are made on use. */
function commandMethods(prototype: object): object {
  return new Proxy(prototype, {
    get(target, name, self: { call: Method }) {
      if (typeof name !== "string" || name in target) return Reflect.get(target, name, self);
      if (MISSING.test(name)) return () => unsupported(`ioredis's ${name}`);
      if (!isCommand(name)) return undefined;
      return function (this: typeof self, ...args: unknown[]) {
        return this.call(name, ...args);
      };
    },
  });
}

const outcomeOf = (value: unknown): Outcome => (value instanceof Error ? [value] : [null, value]);

class Pipeline {
  readonly #calls: Call[];
  readonly #send: (call: Call, place: number) => Promise<unknown>;
  readonly #isTransaction: boolean;

  constructor(send: (call: Call, place: number) => Promise<unknown>, calls: readonly Call[], isTransaction: boolean) {
    this.#send = send;
    this.#calls = [...calls];
    this.#isTransaction = isTransaction;
  }

  get length(): number {
    return this.#calls.length;
  }

  call(name: string, ...args: unknown[]): this {
    if (name === "multi" || typeof args.at(-1) === "function") unsupported("A callback or multi inside a pipeline");
    this.#calls.push([name, ...args]);
    return this;
  }

  exec(...callback: unknown[]): Promise<unknown> {
    return withCallback(callback, async () => {
      const calls: Call[] = this.#isTransaction ? [["multi"], ...this.#calls, ["exec"]] : this.#calls;
      const outcomes = await Promise.all(calls.map((call, i) => this.#send(call, i).then(outcomeOf, outcomeOf)));
      if (!this.#isTransaction) return outcomes;
      const [error, values] = outcomes.at(-1) ?? [];
      if (error !== null) throw error;
      return (values as unknown[] | null)?.map((one, i) => outcomeOf(resultOf(calls[i + 1]?.[0] ?? "", one))) ?? null;
    });
  }
}

export class Redis extends Connection {
  static readonly Cluster = Cluster;
  readonly #scripts = new Map<string, (args: unknown[]) => Call>();

  constructor(...args: unknown[]) {
    super(optionsOf(args));
  }

  call(name: string, ...all: unknown[]): Promise<unknown> {
    return withCallback(all, (args) => this.#send([name, ...args]));
  }

  duplicate(changes: object = {}): Redis {
    return new Redis({ ...this.options, ...changes });
  }

  defineCommand(name: string, { lua, numberOfKeys }: { readonly lua: string; readonly numberOfKeys?: number }): void {
    const keys = numberOfKeys === undefined ? [] : [numberOfKeys];
    const sha = createHash("sha1").update(lua).digest("hex");
    let isSent = false;
    const whole = (args: unknown[]): Call => ["eval", lua, ...keys, ...args];
    const run = async (args: unknown[]): Promise<unknown> => {
      if (isSent)
        try {
          return await this.#send(["evalsha", sha, ...keys, ...args]);
        } catch (error) {
          if (!(error as Error).message.includes("NOSCRIPT")) throw error;
        }
      isSent = true;
      return await this.#send(whole(args));
    };
    this.#scripts.set(name, whole);
    Object.defineProperty(this, name, { configurable: true, value: (...args: unknown[]) => withCallback(args, run) });
  }

  pipeline(calls: readonly Call[] = []): Pipeline {
    return this.#pipeline(calls, false);
  }

  multi(calls: readonly Call[] | { readonly pipeline?: boolean } = []): Pipeline | Promise<unknown> {
    if (Array.isArray(calls)) return this.#pipeline(calls, true);
    return (calls as { pipeline?: boolean }).pipeline === false ? this.#send(["multi"]) : this.#pipeline([], true);
  }

  async exec(): Promise<unknown> {
    return ((await this.#send(["exec"])) as unknown[] | null)?.map(outcomeOf) ?? null;
  }

  #pipeline(calls: readonly Call[], isTransaction: boolean): Pipeline {
    const pipeline = new Pipeline((call, place) => this.#send(call, place), calls, isTransaction);
    for (const [name, whole] of this.#scripts)
      Object.defineProperty(pipeline, name, { value: (...args: unknown[]) => pipeline.call(...whole(args)) });
    return pipeline;
  }

  #send([name, ...args]: Call, place?: number): Promise<unknown> {
    return this.send(commandOf(name.toLowerCase(), args, this.options.keyPrefix, place));
  }
}

export function Cluster(): never {
  return unsupported("Redis Cluster");
}

Object.setPrototypeOf(Pipeline.prototype, commandMethods({}));
Object.setPrototypeOf(Redis.prototype, commandMethods(Connection.prototype));

/** @alias */
export default Redis;
