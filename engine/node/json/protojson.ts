/**
 * Decodes JSON as the gateway of etcd 3.6 and later does (Go's protojson behind grpc-gateway 2). See `codec.ts` for
 * older releases.
 *
 * Duplicate fields and multiple members of a oneof are errors. Integers may use any numeric notation, but a quoted one
 * may not contain spaces. Base64 may use either alphabet, with or without padding. Unknown enum names are ignored.
 */
import type { Bytes } from "../../systems/etcd/core/api/bytes.ts";
import {
  create,
  type Descriptor,
  enumName,
  type ProtoField,
  protoName,
  UNRECOGNIZED,
} from "../../systems/etcd/core/api/proto.ts";
import { type Dialect, literalOf, readField, toCamelCase } from "./codec.ts";
import { allValues, Fields, firstValue, JsonProblem, type JsonValue } from "./text.ts";

const PROTOJSON: Dialect = { bytesOf, integerOf, enumOf, messageOf };

/** The oneof fields of each message type. */
const ONE_OFS: Readonly<Record<string, readonly string[]>> = {
  RequestOp: ["requestRange", "requestPut", "requestDeleteRange", "requestTxn"],
  WatchRequest: ["createRequest", "cancelRequest", "progressRequest"],
  Compare: ["version", "createRevision", "modRevision", "value", "lease"],
};

/** Empty text is an empty message. Anything after the first value is ignored. */
export function readMessage<T>(of: Descriptor<T>, text: string): T {
  return text.trim() === "" ? create(of) : (messageOf(of, firstValue(text)) as T);
}

/** Reads the concatenated messages of a streaming request. */
export function readMessages<T>(of: Descriptor<T>, text: string): readonly T[] {
  return allValues(text).map((value) => messageOf(of, value) as T);
}

function messageOf(of: Descriptor, fields: JsonValue): object {
  if (!(fields instanceof Fields)) throw new JsonProblem(`${of.name} must be an object`);
  const value: Record<string, unknown> = { ...(create(of) as object) };
  const set = new Set<string>();
  for (const [key, field] of Object.entries(of.fields)) {
    const proto = protoName(key, field);
    const names = [...new Set([proto, toCamelCase(proto)])].filter((name) => fields.has(name));
    if (names.length > 1 || fields.repeated.has(names[0] ?? "")) throw new JsonProblem(`${key} is given twice`);
    const item = fields.get(names[0] ?? "") ?? null;
    if (item === null) continue;
    set.add(key);
    try {
      value[key] = readField(PROTOJSON, field, item) ?? value[key];
    } catch (error) {
      if (!(error instanceof JsonProblem) || field.kind === "message" || typeof item !== "string") throw error;
      const type = field.kind === "int" ? "int64" : field.kind;
      throw new JsonProblem(`proto: invalid value for ${type} field ${toCamelCase(proto)}: ${JSON.stringify(item)}`);
    }
  }
  if ((ONE_OFS[of.name] ?? []).filter((key) => set.has(key)).length > 1)
    throw new JsonProblem(`${of.name} has more than one field of a oneof`);
  return value;
}

function enumOf(field: ProtoField, given: JsonValue): string | undefined {
  if (typeof given !== "string") return enumName(field, Number(integerOf(given, true)));
  return field.names?.find((name) => name === given && name !== UNRECOGNIZED);
}

function bytesOf(given: JsonValue): Bytes {
  if (typeof given !== "string") throw new JsonProblem("base64 is needed");
  const isUrl = /[-_]/u.test(given);
  const text = given.replaceAll(/[\r\n]/gu, "");
  // The raw length, including line breaks, decides whether padding is expected.
  const hasValidLength = given.length % 4 === 0 ? text.length % 4 === 0 : text.length % 4 !== 1;
  const alphabet = isUrl ? /^[-A-Za-z0-9_]*={0,2}$/u : /^[A-Za-z0-9+/]*={0,2}$/u;
  if (!hasValidLength || !alphabet.test(text) || (given.length % 4 !== 0 && text.includes("=")))
    throw new JsonProblem("illegal base64 data");
  return Buffer.from(text, isUrl ? "base64url" : "base64").toString("latin1");
}

/** 10, 10.0 and 1e1 are equivalent. The contents of a quoted value are parsed as JSON again. */
function integerOf(given: JsonValue, signed: boolean): bigint {
  if (typeof given === "string") {
    const inner = given.trim() === given && given !== "" ? firstValue(given) : null;
    const digits = literalOf(inner)?.digits;
    if (digits === undefined || /[-+.\w]/u.test(given.charAt(digits.length)))
      throw new JsonProblem(`${given} is not an integer`);
    return integerOf(inner, signed);
  }
  const [, minus, whole, fraction = "", exponent = "0"] =
    /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/u.exec(literalOf(given)?.digits ?? "") ?? [];
  if (whole === undefined) throw new JsonProblem("a whole number is needed");
  const places = Number(exponent) - fraction.replace(/(?<!0)0+$/u, "").length;
  const significand = whole + fraction.replace(/(?<!0)0+$/u, "");
  const zeros = /(?<!0)0*$/u.exec(significand)?.[0].length ?? 0;
  if (Math.abs(places) > 1_000 || (places < -zeros && !/^0*$/u.test(significand)))
    throw new JsonProblem("a whole number is needed");
  const size = places >= 0 ? BigInt(significand) * 10n ** BigInt(places) : BigInt(significand.slice(0, places) || "0");
  const value = minus === "-" ? -size : size;
  const fits = signed ? BigInt.asIntN(64, value) === value : BigInt.asUintN(64, value) === value;
  if (!fits) throw new JsonProblem(`${value} has more than 64 bits`);
  return value;
}
