/** The connection of the `ioredis` stand-in. Like the real package, it queues, reconnects and resends. */
import { EventEmitter } from "events";
import { emit, expect, forget, unsupported } from "../kernel.ts";
import { type Command, commandOf, isCommand, type Reply, ReplyError, resultOf, toText, valueOf } from "./command.ts";
import type { Options } from "./options.ts";

type Status = "wait" | "connecting" | "connect" | "ready" | "close" | "reconnecting" | "end";
type Received = { type: "reply"; n: number; reply: Reply } | { type: "push"; message: readonly string[] };

const closedError = (): Error => new Error("Connection is closed.");
const named = (name: string, message: string): Error => Object.assign(new Error(message), { name });
const ignore = (): void => {};

export class Connection extends EventEmitter {
  readonly options: Options;
  status: Status = "wait";
  #id: number | null = null;
  #db: number;
  #count = 0;
  #attempts = 0;
  #isClosing = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Sent and not answered, on this connection or the last one. */
  readonly #sent = new Map<number, Command>();
  #offline: Command[] = [];
  readonly #subscribed = { subscribe: new Set<string>(), psubscribe: new Set<string>() };

  constructor(options: Options) {
    super();
    this.options = options;
    this.#db = options.db;
    if (!options.lazyConnect) this.#open();
  }

  connect(): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#id !== null) throw new Error("Redis is already connecting/connected");
      this.once("ready", resolve).once("close", () => reject(closedError()));
      this.#open();
    });
  }

  disconnect(reconnect = false): void {
    if (!reconnect) clearTimeout(this.#timer);
    this.#isClosing = !reconnect;
    if (this.#id !== null || this.status === "wait") this.#drop();
  }

  protected send(command: Command): Promise<unknown> {
    const { commandTimeout } = this.options;
    if (this.status === "wait") this.#open();
    if (Object.values(this.#subscribed).some(({ size }) => size > 0) && !/subscribe$|^ping$|^quit$/.test(command.name))
      return Promise.reject(new Error("Connection in subscriber mode, only subscriber commands may be used"));
    if (command.name === "select") this.#db = Number(command.args[0]);
    if (typeof commandTimeout === "number" && this.status !== "end") {
      // The command stays in its queue, so it may still take effect.
      const timer = setTimeout(() => command.settle(new Error("Command timed out")), commandTimeout);
      const stop = (): void => clearTimeout(timer);
      command.promise.then(stop, stop);
    }
    this.#route(command);
    return command.promise;
  }

  #route(command: Command): void {
    const { name, args, line, settle } = command;
    if (this.status === "end") return settle(closedError());
    if (this.#id !== null && this.status === "ready") {
      this.#sent.set(++this.#count, command);
      this.#isClosing ||= name === "quit";
      const data = { type: "cmd", n: this.#count, args: [name, ...args] };
      return emit({ type: "transmit", id: this.#id, data }, line);
    }
    if (!this.options.enableOfflineQueue)
      return settle(new Error("Stream isn't writeable and enableOfflineQueue options is false"));
    if (name !== "quit" || this.#offline.length > 0) return void this.#offline.push(command);
    this.disconnect();
    settle("OK");
  }

  #setStatus(status: Status, detail?: unknown): void {
    this.status = status;
    queueMicrotask(() => this.emit(status, detail));
  }

  #report(code: string): void {
    if (this.listenerCount("error") > 0) this.emit("error", Object.assign(new Error(`connect ${code}`), { code }));
  }

  #open(): void {
    const { host, port, connectTimeout } = this.options;
    clearTimeout(this.#timer);
    this.#setStatus("connecting");
    this.#id = expect<"connected" | "received" | "closed">((input) => {
      if (input.type === "received") return this.#onReceived(input.data as Received);
      if (input.type === "connected") return this.#onConnected();
      if (this.status === "connecting") this.#report("ECONNREFUSED");
      this.#onClosed();
    });
    emit({ type: "open", id: this.#id, peer: "redis", address: `${host}:${port}` });
    const giveUp = (): void => {
      this.#report("ETIMEDOUT");
      this.#drop();
    };
    if (connectTimeout) this.#timer = setTimeout(giveUp, connectTimeout);
  }

  #onConnected(): void {
    const { autoResubscribe, autoResendUnfulfilledCommands } = this.options;
    clearTimeout(this.#timer);
    this.#setStatus("connect");
    this.#setStatus("ready");
    this.#attempts = 0;
    const setup = Object.entries(this.#subscribed).flatMap(([name, channels]) =>
      autoResubscribe && channels.size > 0 ? commandOf(name, [...channels]) : [],
    );
    if (this.#db !== 0) setup.unshift(commandOf("select", [this.#db]));
    for (const { promise } of setup) promise.catch(ignore);
    // Without resending, the real package never settles these commands either.
    const again = autoResendUnfulfilledCommands ? [...this.#sent.values()] : [];
    this.#sent.clear();
    for (const command of [...setup, ...again, ...this.#offline.splice(0)]) this.#route(command);
  }

  #onReceived(received: Received): void {
    if (received.type === "push") {
      const [kind = "", ...rest] = received.message;
      if (kind.endsWith("message")) this.emit(kind, ...rest.map(toText));
      return;
    }
    const command = this.#sent.get(received.n);
    if (command === undefined) return;
    this.#sent.delete(received.n);
    const { name, args, line, settle } = command;
    const value = valueOf(received.reply);
    if (value instanceof ReplyError) {
      if (isCommand(name) && /^ERR unknown command|not carried out here/.test(value.message))
        unsupported(`The Redis command ${name.toUpperCase()}`, line);
      const action = this.options.reconnectOnError?.(value);
      if (action) this.disconnect(true);
      if (action === 2) return this.#route(command);
    } else if (/^p?(un)?subscribe$/.test(name)) {
      const channels = this.#subscribed[name.startsWith("p") ? "psubscribe" : "subscribe"];
      if (args.length === 0) channels.clear();
      for (const channel of args.map(toText)) channels[name.includes("un") ? "delete" : "add"](channel);
    }
    settle(resultOf(name, value));
  }

  #drop(): void {
    if (this.#id !== null) emit({ type: "close", id: this.#id });
    this.#onClosed();
  }

  #onClosed(): void {
    const { retryStrategy, maxRetriesPerRequest: most } = this.options;
    if (this.#id !== null) forget(this.#id);
    this.#id = null;
    clearTimeout(this.#timer);
    this.#setStatus("close");
    this.#abortBrokenPipeline();
    const wait = this.#isClosing ? null : retryStrategy?.(++this.#attempts);
    this.#isClosing = false;
    if (typeof wait !== "number") {
      this.#setStatus("end");
      return this.#flush(closedError());
    }
    this.#setStatus("reconnecting", wait);
    this.#timer = setTimeout(() => this.#open(), wait);
    if (typeof most !== "number" || most < 0 || this.#attempts % (most + 1) !== 0) return;
    const limit = `Reached the max retries per request limit (which is ${most}).`;
    this.#flush(named("MaxRetriesPerRequestError", `${limit} Refer to "maxRetriesPerRequest" option for details.`));
  }

  /** A pipeline is resent only as a whole. */
  #abortBrokenPipeline(): void {
    for (const [n, { place = 0, settle }] of this.#sent) {
      if (place === 0) return;
      this.#sent.delete(n);
      settle(named("AbortError", "Command aborted due to connection close"));
    }
  }

  #flush(error: Error): void {
    for (const { settle } of [...this.#offline.splice(0), ...this.#sent.values()]) settle(error);
    this.#sent.clear();
  }
}
