/** The forms of the `Redis` constructor's arguments, and the options that change what a client does. */
import { unsupported } from "../kernel.ts";

export interface Options {
  readonly host: string;
  readonly port: number;
  readonly db: number;
  readonly keyPrefix: string;
  readonly lazyConnect: boolean;
  readonly connectTimeout: number;
  readonly commandTimeout?: number;
  readonly retryStrategy: ((times: number) => unknown) | null;
  readonly maxRetriesPerRequest: number | null;
  readonly reconnectOnError: ((error: Error) => boolean | 1 | 2) | null;
  readonly enableOfflineQueue: boolean;
  readonly autoResendUnfulfilledCommands: boolean;
  readonly autoResubscribe: boolean;
}

const DEFAULTS: Options = {
  host: "localhost",
  port: 6379,
  db: 0,
  keyPrefix: "",
  lazyConnect: false,
  connectTimeout: 10_000,
  retryStrategy: (times) => Math.min(times * 50, 2_000),
  maxRetriesPerRequest: 20,
  reconnectOnError: null,
  enableOfflineQueue: true,
  autoResendUnfulfilledCommands: true,
  autoResubscribe: true,
};

/** The other options, such as passwords, TLS and sentinels, only say how to reach a server. */
const MISSING = ["socketTimeout", "blockingTimeout", "stringNumbers", "monitor", "scripts", "readOnly", "Connector"];

function addressIn(text: string): object {
  const [, host, port, db] = /^(?:\w+:\/\/)?(?:.*@)?(\[.*\]|[^:/?]*)(?::(\d+))?(?:\/(\d+))?/.exec(text) ?? [];
  return { host: host || text, port, db };
}

/** As in the real package, an earlier argument wins. */
export function optionsOf(args: readonly unknown[]): Options {
  const given: Record<string, unknown> = {};
  for (const arg of args) {
    const isPort = typeof arg === "number" || (typeof arg === "string" && /^\d+$/.test(arg));
    const part = isPort ? { port: arg } : typeof arg === "string" ? addressIn(arg) : (arg ?? {});
    for (const [name, value] of Object.entries(part)) if (value !== undefined && !(name in given)) given[name] = value;
  }
  for (const name of MISSING) if (given[name]) unsupported(`The ioredis option ${name}`);
  if (given["role"] === "slave") unsupported("The ioredis option role");
  return { ...DEFAULTS, ...given, port: Number(given["port"] ?? DEFAULTS.port), db: Number(given["db"] ?? 0) };
}
