/**
 * A minimal PostgreSQL wire protocol client. Client libraries drop details that recordings need: results before an
 * error, the order of warnings among results, and the transaction status.
 */
import { connect, type Socket } from "node:net";
import {
  errorIn,
  type PgNotice,
  type PgResponse,
  type PgResult,
  resultIn,
  type TextRow,
} from "../../../engine/systems/postgres/core/protocol.ts";

const PROTOCOL_3 = 196_608;
const CANCEL_REQUEST = 80_877_102;
const SILENCE_MS = 120_000;
/** Type names by oid. The simulation has no `smallint` (21) or `oid` (26), which `pg_locks` uses. */
const TYPES: Readonly<Record<number, string>> = {
  16: "boolean",
  19: "name",
  20: "bigint",
  21: "integer",
  23: "integer",
  25: "text",
  26: "bigint",
  1007: "integer[]",
  1043: "character varying",
  1114: "timestamp without time zone",
  1184: "timestamp with time zone",
  1186: "interval",
  1700: "numeric",
  2205: "regclass",
  2278: "void",
};

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function frame(kind: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(kind), int32(body.length + 4), body]);
}

export class PostgresConnection {
  /** Responses that no caller was waiting for. */
  readonly answers: PgResponse[] = [];
  readonly port: number;
  readonly #socket: Socket;
  #unread = Buffer.alloc(0);
  #key: Buffer = Buffer.alloc(0);
  #responseParts: (PgResult | PgNotice)[] = [];
  #table: { columns: NonNullable<PgResult["columns"]>; rows: TextRow[] } | null = null;
  #awaited: ((answer: PgResponse) => void) | null = null;

  private constructor(port: number) {
    this.port = port;
    this.#socket = connect({ port, host: "127.0.0.1", noDelay: true, timeout: SILENCE_MS });
    this.#socket.on("data", (bytes: Buffer) => this.#read(bytes));
    this.#socket.on("timeout", () => this.close());
    // A `close` event follows every error.
    this.#socket.on("error", () => {});
    this.#socket.on("close", () => this.#answer(null));
  }

  static async open(port: number, name: string, database = "postgres"): Promise<PostgresConnection> {
    const wire = new PostgresConnection(port);
    wire.#socket.write(
      frame("", int32(PROTOCOL_3), Buffer.from(`user\0postgres\0database\0${database}\0application_name\0${name}\0\0`)),
    );
    await wire.#next();
    return wire;
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  send(sql: string): void {
    this.#socket.write(frame("Q", Buffer.from(`${sql}\0`)));
  }

  /** Runs one of the recorder's own queries, and throws if it fails. */
  async queryOrThrow(sql: string): Promise<PgResult> {
    if (!this.isOpen) throw new Error("the connection has ended");
    this.send(sql);
    return resultIn(await this.#next()) ?? { tag: "" };
  }

  cancel(): Promise<void> {
    return new Promise((resolve, reject) => {
      connect(this.port, "127.0.0.1")
        .on("error", reject)
        .on("close", () => resolve())
        .resume()
        .write(frame("", int32(CANCEL_REQUEST), this.#key));
    });
  }

  /** Closes without a Terminate message, like a killed process. */
  close(): void {
    this.#socket.destroy();
  }

  async #next(): Promise<PgResponse> {
    const answer = await new Promise<PgResponse>((resolve) => (this.#awaited = resolve));
    if (answer.status === null || errorIn(answer) !== undefined)
      throw new Error(errorIn(answer)?.message ?? "the connection has ended");
    return answer;
  }

  #read(bytes: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, bytes]);
    while (this.#unread.length >= 5 && this.#unread.length > this.#unread.readInt32BE(1)) {
      const end = this.#unread.readInt32BE(1) + 1;
      this.#take(this.#unread.toString("latin1", 0, 1), this.#unread.subarray(5, end));
      this.#unread = this.#unread.subarray(end);
    }
  }

  #take(kind: string, body: Buffer): void {
    if (kind === "K") this.#key = body;
    if (kind === "T") this.#table = { columns: columnsIn(body), rows: [] };
    if (kind === "D") this.#table?.rows.push(rowIn(body));
    if (kind === "C") this.#responseParts.push({ tag: body.subarray(0, -1).toString(), ...this.#table });
    if (kind === "E" || kind === "N") this.#responseParts.push(noticeIn(body));
    if (kind === "C" || kind === "E") this.#table = null;
    if (kind === "Z") this.#answer(body.toString() as PgResponse["status"]);
  }

  #answer(status: PgResponse["status"]): void {
    const answer = { said: this.#responseParts, status };
    if (this.#awaited === null) this.answers.push(answer);
    else this.#awaited(answer);
    this.#responseParts = [];
    this.#awaited = null;
  }
}

function columnsIn(body: Buffer): [string, string][] {
  let at = 2;
  return Array.from({ length: body.readInt16BE() }, () => {
    const [from, end] = [at, body.indexOf(0, at)];
    const oid = body.readInt32BE(end + 7);
    at = end + 19;
    return [body.toString("utf8", from, end), TYPES[oid] ?? String(oid)];
  });
}

function rowIn(body: Buffer): TextRow {
  let at = 2;
  return Array.from({ length: body.readInt16BE() }, () => {
    const length = body.readInt32BE(at);
    at += 4 + Math.max(0, length);
    return length < 0 ? null : body.toString("utf8", at - length, at);
  });
}

function noticeIn(body: Buffer): PgNotice {
  const fields = new Map(
    body
      .toString()
      .split("\0")
      .map((field) => [field[0], field.slice(1)]),
  );
  const [severity, code = "", message = "", detail, hint] = ["S", "C", "M", "D", "H"].map((letter) =>
    fields.get(letter),
  );
  return {
    severity: severity as PgNotice["severity"],
    code,
    message,
    ...(detail !== undefined && { detail }),
    ...(hint !== undefined && { hint }),
  };
}
