/**
 * Masks the values and passwords that external clients sent. Masks preserve length, equality, and the order among
 * values of one length. Keys and names are not masked.
 */
import { MalformedBytes } from "../base/bytes.ts";
import type { Recorded } from "../bus/command.ts";
import { type Bytes, fromArray, fromText, toArray } from "../systems/etcd/core/api/bytes.ts";
import { isMethod, METHODS } from "../systems/etcd/core/api/methods.ts";
import { decode, type Descriptor, encode, type ProtoField } from "../systems/etcd/core/api/proto.ts";

const SECRET_FIELDS = new Set(["value", "password", "hashedPassword"]);
/** An auth token issued by a simulated member. It derives from the seed and the replay needs it, so it is kept. */
const SIMULATED_TOKEN = /^[A-Za-z]{16}\.\d+$/;

type Swap = (secret: Bytes, kind: keyof ClientSecrets) => Bytes;

/** Receives each request, and each message inside one. */
type Visit = (message: Readonly<Record<string, unknown>>) => void;

export interface ClientSecrets {
  /** Passwords, their hashes, and auth tokens that the simulation did not issue. */
  readonly passwords: ReadonlySet<Bytes>;
  readonly values: ReadonlySet<Bytes>;
}

export function clientSecretsOf(commands: readonly Recorded[]): ClientSecrets {
  const secrets = { passwords: new Set<Bytes>(), values: new Set<Bytes>() };
  swapAll(commands, (secret, kind) => {
    secrets[kind].add(secret);
    return "";
  });
  return secrets;
}

/**
 * Whether a request compares values with `<` or `>`, or sorts by them. Nothing else that a client asks can tell a value
 * from its mask.
 */
export function ordersValues(commands: readonly Recorded[]): boolean {
  let isFound = false;
  swapAll(
    commands,
    () => "",
    ({ target, result, sortTarget }) => {
      isFound ||= sortTarget === "VALUE" || (target === "VALUE" && result !== "EQUAL" && result !== "NOT_EQUAL");
    },
  );
  return isFound;
}

/** @param masks one for each secret of these commands */
export function maskClients<One extends Recorded>(commands: readonly One[], masks: ReadonlyMap<Bytes, Bytes>): One[] {
  return swapAll(commands, (secret) => masks.get(secret) ?? "");
}

/** Derives each mask from the value's rank among values of its length, never from its content. */
export function clientMasksOf(secrets: ReadonlySet<Bytes>): Map<Bytes, Bytes> {
  const counts = new Map<number, number>();
  const ranked = [...secrets].sort().map((secret) => {
    const rank = counts.get(secret.length) ?? 0;
    counts.set(secret.length, rank + 1);
    return { secret, rank };
  });
  return new Map(
    ranked.map(({ secret, rank }) => [secret, encodeRank(rank, counts.get(secret.length) ?? 0, secret.length)]),
  );
}

/** Writes the rank in base 36, padded with stars, or in raw bytes if base 36 does not fit. */
function encodeRank(rank: number, count: number, length: number): Bytes {
  const digitsIn = (base: number): number => (count - 1).toString(base).length;
  if (length === 0) return "";
  if (digitsIn(36) <= length) return rank.toString(36).padStart(digitsIn(36), "0").padStart(length, "*");
  return String.fromCharCode(...Array.from({ length }, (_, i) => (rank >>> (8 * (length - 1 - i))) & 0xff));
}

function swapAll<One extends Recorded>(commands: readonly One[], swap: Swap, visit?: Visit): One[] {
  const methods = new Map<string, string>();
  return commands.map((recorded) => {
    const { command } = recorded;
    if (command.type !== "outside" || !("bytes" in command.input)) return recorded;
    const input = { ...command.input };
    const call = `${input.connection}/${input.call}`;
    if (input.do === "call") {
      methods.set(call, input.method);
      if (input.token !== null && !SIMULATED_TOKEN.test(input.token))
        input.token = swap(fromText(input.token), "passwords");
    }
    if (input.bytes !== null) input.bytes = swapInBytes(methods.get(call) ?? "", input.bytes, swap, visit);
    return { ...recorded, command: { ...command, input } };
  });
}

/** An undecodable message may contain secrets, so it is replaced by other undecodable bytes. */
function swapInBytes(method: string, bytes: Bytes, swap: Swap, visit?: Visit): Bytes {
  const unreadable = "\xff".repeat(bytes.length);
  if (!isMethod(method)) return unreadable;
  const { request } = METHODS[method];
  try {
    return fromArray(encode(request, swapInMessage(request, decode(request, toArray(bytes)), swap, visit)));
  } catch (error) {
    if (error instanceof MalformedBytes) return unreadable;
    throw error;
  }
}

function swapInMessage({ fields }: Descriptor, message: unknown, swap: Swap, visit?: Visit): object {
  const swapped = (key: string, field: ProtoField, item: unknown): unknown => {
    if (Array.isArray(item)) return item.map((one) => swapped(key, field, one));
    if (item !== null && field.message !== null) return swapInMessage(field.message(), item, swap, visit);
    if (typeof item !== "string" || !SECRET_FIELDS.has(key)) return item;
    return swap(field.kind === "string" ? fromText(item) : item, key === "value" ? "values" : "passwords");
  };
  const values = message as Readonly<Record<string, unknown>>;
  visit?.(values);
  return Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, swapped(key, field, values[key])]));
}
