/**
 * Starts a real redis-server on loopback, and connects to it with a minimal RESP2 client. Bytes are held as strings.
 */
import { Buffer } from "node:buffer";
import { writeFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { encodeCommand } from "../../../engine/systems/redis/core/bytes.ts";
import type { Push } from "../../../engine/systems/redis/core/protocol.ts";
import type { RedisReply } from "../../../engine/systems/redis/core/reply.ts";
import type { ServerProcess } from "../server-process.ts";
import type { Installed } from "../real-system.ts";
import { SERVICE } from "./trace.ts";

const ANSWER_WITHIN_MS = 10_000;

export function startServer(server: ServerProcess, { path }: Installed, options: readonly string[]): Promise<void> {
  const own = ["--save", "", "--enable-debug-command", "local", "--repl-diskless-sync-delay", "0"];
  return server.start(path, [...placeOf(server), ...own, ...options], answersPing);
}

/** Writes the file that the sentinel starts from, and rewrites as it learns. Its quorum is 1. */
export function configureSentinel(sentinel: ServerProcess, primary: ServerProcess, downAfterMs: number): void {
  const lines = [
    `sentinel monitor ${SERVICE} 127.0.0.1 ${primary.port} 1`,
    `sentinel down-after-milliseconds ${SERVICE} ${downAfterMs}`,
  ];
  writeFileSync(configFileOf(sentinel), `${lines.join("\n")}\n`);
}

export function startSentinel(sentinel: ServerProcess, { path }: Installed): Promise<void> {
  return sentinel.start(path, [configFileOf(sentinel), "--sentinel", ...placeOf(sentinel)], answersPing);
}

function configFileOf({ folder }: ServerProcess): string {
  return join(folder, "sentinel.conf");
}

function placeOf({ port, folder }: ServerProcess): readonly string[] {
  return ["--bind", "127.0.0.1", "--port", String(port), "--dir", folder];
}

function answersPing(port: number): Promise<boolean> {
  return ask(port, ["PING"]).then(
    (reply) => reply?.type === "status",
    () => false,
  );
}

/** Sends one command on a new connection. */
export async function ask(port: number, args: readonly string[]): Promise<RedisReply | null> {
  const connection = await RealRedisConnection.open(port);
  return connection.command(args).finally(() => connection.close());
}

export class RealRedisConnection {
  readonly #socket: Socket;
  #buffer = "";
  readonly #waiting: ((reply: RedisReply | null) => void)[] = [];
  readonly pushes: Push[] = [];
  onPush = (push: Push): void => void this.pushes.push(push);
  onClose = (): void => undefined;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on("data", (data) => {
      this.#buffer += data.toString("latin1");
      this.#read();
    });
    socket.on("close", () => {
      for (const answer of this.#waiting.splice(0)) answer(null);
      this.onClose();
    });
    socket.on("error", () => undefined);
  }

  static open(port: number): Promise<RealRedisConnection> {
    return new Promise((resolve, reject) => {
      const socket = connect({ host: "127.0.0.1", port });
      socket.setNoDelay(true);
      socket.once("connect", () => resolve(new RealRedisConnection(socket)));
      socket.once("error", reject);
    });
  }

  /** Null if the connection closes first. A timeout closes the connection, so this never hangs. */
  command(args: readonly string[], withinMs = ANSWER_WITHIN_MS): Promise<RedisReply | null> {
    if (this.#socket.destroyed) return Promise.resolve(null);
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.close(), withinMs);
      this.#waiting.push((reply) => {
        clearTimeout(timer);
        resolve(reply);
      });
      this.#socket.write(Buffer.from(encodeCommand(args), "latin1"));
    });
  }

  close(): void {
    this.#socket.destroy();
  }

  #read(): void {
    for (;;) {
      const read = readReply(this.#buffer, 0);
      if (read === null) return;
      this.#buffer = this.#buffer.slice(read.end);
      const { reply } = read;
      const words = reply.type === "array" ? reply.items.map(wordOf) : [];
      if (words.length >= 3 && (words[0] === "message" || words[0] === "pmessage")) this.onPush(words);
      else this.#waiting.shift()?.(reply);
    }
  }
}

function wordOf(item: RedisReply): Push[number] {
  if (item.type === "array") return item.items.map((one) => String(wordOf(one)));
  return "value" in item ? String(item.value) : null;
}

function readReply(text: string, at: number): { readonly reply: RedisReply; readonly end: number } | null {
  const line = text.indexOf("\r\n", at);
  if (line < 0) return null;
  const head = text.slice(at + 1, line);
  const end = line + 2;
  switch (text[at]) {
    case "+":
      return { reply: { type: "status", value: head }, end };
    case "-":
      return { reply: { type: "error", value: head }, end };
    case ":":
      return { reply: { type: "int", value: Number(head) }, end };
    case "$": {
      const length = Number(head);
      if (length < 0) return { reply: { type: "nil" }, end };
      if (text.length < end + length + 2) return null;
      return { reply: { type: "bulk", value: text.slice(end, end + length) }, end: end + length + 2 };
    }
    case "*": {
      const count = Number(head);
      if (count < 0) return { reply: { type: "nilarray" }, end };
      const items: RedisReply[] = [];
      let next = end;
      for (let i = 0; i < count; i += 1) {
        const item = readReply(text, next);
        if (item === null) return null;
        items.push(item.reply);
        next = item.end;
      }
      return { reply: { type: "array", items }, end: next };
    }
    default:
      throw new Error(`not RESP2: ${JSON.stringify(text.slice(at, at + 40))}`);
  }
}
