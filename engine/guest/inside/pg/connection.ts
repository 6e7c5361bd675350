/** Stands in for `pg/lib/connection.js`, below the real Client, Query and Pool. It passes messages instead of bytes. */
import { EventEmitter } from "events";
import { bound, currentLine, emit, expect, forget, unsupported } from "../kernel.ts";
import { gapInQuery, gapInReply, type Notice, oidOf, settingsIn } from "./support.ts";

interface Result {
  readonly tag: string;
  readonly columns?: readonly (readonly [name: string, type: string])[];
  readonly rows?: readonly unknown[];
}

interface Answer {
  readonly said: readonly (Result | Notice)[];
  /** Null if the server is closing the connection. */
  readonly status: string | null;
}

interface Binding {
  readonly statement?: string;
  readonly values?: readonly unknown[];
  readonly binary?: boolean;
  readonly valueMapper: (value: unknown) => unknown;
}

export class Connection extends EventEmitter {
  /** `index.cjs` puts the package's class here, so that `instanceof pg.DatabaseError` holds. */
  static DatabaseError: new (
    message: string,
    length: number,
    name: string,
  ) => Error;

  // The real classes read these four fields.
  readonly parsedStatements = {};
  readonly submittedNamedStatements = {};
  readonly stream = { destroy: (error?: Error): void => this.end(error) };
  _connecting = false;

  readonly #statements = new Map<string, string>();
  #id = 0;
  #count = 0;
  #isOpen = false;
  #settings: ReadonlyMap<string, string> = new Map();
  #portal = { text: "", values: [] as readonly unknown[] };
  #pending: ((answer: Answer) => void) | undefined;

  connect(port: number | string, host = "localhost"): void {
    this._connecting = true;
    this.#id = expect<"connected" | "received" | "closed">((input) => {
      if (input.type === "received") return this.#onReceived(input.data as Answer);
      if (input.type === "closed") return this.#onClosed();
      this.#isOpen = true;
      // The Client responds to this event with `startup`, whatever its TLS options are.
      this.emit("sslconnect");
    });
    emit({ type: "open", id: this.#id, peer: "postgres", address: `${host}:${port}` });
  }

  /** The host has logged in, so only the session's settings remain. */
  startup(parameters: Readonly<Record<string, string>>): void {
    this.#settings = settingsIn(parameters);
    if (this.#settings.size === 0) return void this.emit("readyForQuery", { status: "I" });
    const calls = [...this.#settings].map((_, i) => `set_config($${2 * i + 1}, $${2 * i + 2}, false)`);
    this.#send(`SELECT ${calls.join()}`, [...this.#settings].flat(), true);
  }

  query(text: string): void {
    this.#send(text, []);
  }

  parse({ name = "", text }: { readonly name?: string; readonly text: string }): void {
    this.#statements.set(name, text);
  }

  bind({ statement = "", values = [], binary, valueMapper }: Binding): void {
    if (binary) unsupported("The option binary");
    this.#portal = { text: this.#statements.get(statement) ?? "", values: values.map((value) => valueMapper(value)) };
  }

  execute({ rows }: { readonly rows?: number }): void {
    if (rows) unsupported("A cursor");
    this.#send(this.#portal.text, this.#portal.values);
  }

  end(error?: Error): void {
    if (!forget(this.#id)) return;
    emit({ type: "close", id: this.#id });
    this.#emitEnd(error);
  }

  describe(): void {}
  sync(): void {}
  ref(): void {}
  unref(): void {}

  #send(text: string, values: readonly unknown[], isStartup = false): void {
    const line = currentLine();
    const gap = this.#pending ? "The option pipeline" : gapInQuery(text, values, this.#settings);
    if (gap !== undefined) unsupported(gap, line);
    this.#pending = bound(({ said, status }) =>
      this.#deliver({ said: isStartup ? said.filter((one) => "code" in one) : said, status }, line),
    );
    this.#count += 1;
    emit({ type: "transmit", id: this.#id, data: { n: this.#count, text, values, isStartup } }, line);
  }

  #onReceived(answer: Answer): void {
    const pending = this.#pending;
    this.#pending = undefined;
    if (pending === undefined) this.#deliver(answer, 0);
    else pending(answer);
  }

  #deliver({ said, status }: Answer, line: number): void {
    for (const one of said)
      if ("tag" in one) this.#onResult(one, line);
      else this.#onNotice(one, line);
    if (status !== null) this.emit("readyForQuery", { status });
  }

  #onResult({ tag, columns, rows = [] }: Result, line: number): void {
    const fields = columns?.map(([name, type]) => ({ name, format: "text", dataTypeID: oidOf(type, line) }));
    if (fields !== undefined) this.emit("rowDescription", { fields });
    for (const row of rows) this.emit("dataRow", { fields: row });
    this.emit("commandComplete", { text: tag });
  }

  #onNotice(notice: Notice, line: number): void {
    const gap = gapInReply(notice);
    if (gap !== undefined) unsupported(gap, line);
    if (notice.severity === "NOTICE" || notice.severity === "WARNING") this.emit("notice", notice);
    else this.emit("errorMessage", Object.assign(new Connection.DatabaseError(notice.message, 0, "error"), notice));
  }

  #onClosed(): void {
    const code = "ECONNREFUSED";
    forget(this.#id);
    this.#emitEnd(this.#isOpen ? undefined : Object.assign(new Error(`connect ${code}`), { code }));
  }

  #emitEnd(error: Error | undefined): void {
    queueMicrotask(() => {
      if (error) this.emit("error", error);
      this.emit("end");
    });
  }
}
