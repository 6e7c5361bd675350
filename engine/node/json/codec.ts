/**
 * The proto3 JSON mapping of etcd's gateway (Go's jsonpb behind grpc-gateway 1.9), driven by the same descriptors as
 * the binary codec. Encoding applies to all releases. Decoding matches etcd up to 3.5; see `protojson.ts` for later.
 *
 * Decoding accepts snake_case and camelCase names, ignores unknown ones, and is strict about types. Encoding omits zero
 * values, and writes 64-bit integers as strings and bytes as base64.
 */
import { type Bytes, fromArray, toArray } from "../../systems/etcd/core/api/bytes.ts";
import {
  create,
  type Descriptor,
  enumName,
  type ProtoField,
  protoName,
  clampToSafeInteger,
  UNRECOGNIZED,
  zeroOf,
} from "../../systems/etcd/core/api/proto.ts";
import { allValues, firstValue, JsonProblem, type JsonValue, type NumberLiteral } from "./text.ts";

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

// ── reading ──

const JSONPB = { bytesOf, integerOf, enumOf, messageOf };

/** The decoders in which the releases differ. `enumOf` returns undefined for a value that is ignored. */
export type Dialect = typeof JSONPB;

/** Empty text is an empty message. Anything after the first value is ignored. */
export function readMessage<T>(of: Descriptor<T>, text: string): T {
  return messageOf(of, firstValue(text)) as T;
}

/** Reads the concatenated messages of a streaming request. */
export function readMessages<T>(of: Descriptor<T>, text: string): readonly T[] {
  return allValues(text).map((value) => messageOf(of, value) as T);
}

function messageOf(of: Descriptor, given: JsonValue): object {
  if (given === null) return create(of) as object;
  if (!(given instanceof Map)) throw new JsonProblem(`${of.name} must be an object`);
  const value: Record<string, unknown> = { ...(create(of) as object) };
  for (const [key, field] of Object.entries(of.fields)) {
    const proto = protoName(key, field);
    // If both names are present, the camelCase one wins.
    const item = (given.get(toCamelCase(proto)) ?? given.get(proto)) as JsonValue | undefined;
    if (item === undefined || item === null) continue;
    value[key] = readField(JSONPB, field, item);
  }
  return value;
}

export function toCamelCase(name: string): string {
  return name.replace(/_(\w)/gu, (_match, letter: string) => letter.toUpperCase());
}

export function readField(dialect: Dialect, field: ProtoField, given: JsonValue): unknown {
  if (!field.repeated) return valueOf(dialect, field, given);
  if (!Array.isArray(given)) throw new JsonProblem("a list is needed");
  return given.map((item: JsonValue) => valueOf(dialect, field, item)).filter((item) => item !== undefined);
}

function valueOf(dialect: Dialect, field: ProtoField, given: JsonValue): unknown {
  switch (field.kind) {
    case "bytes":
      return dialect.bytesOf(given);
    case "string":
      if (typeof given !== "string") throw new JsonProblem("a string is needed");
      return given;
    case "bool":
      if (typeof given !== "boolean") throw new JsonProblem("true or false is needed");
      return given;
    case "int":
    case "uint32":
      return clampToSafeInteger(dialect.integerOf(given, field.kind === "int"));
    case "int64":
      return dialect.integerOf(given, true).toString();
    case "uint64":
      return dialect.integerOf(given, false).toString();
    case "enum":
      return dialect.enumOf(field, given);
    case "message":
      return dialect.messageOf((field.message as () => Descriptor)(), given);
  }
}

/** Accepts padded standard base64, ignoring line breaks, or an array of bytes, as Go's decoder does. */
function bytesOf(given: JsonValue): Bytes {
  if (Array.isArray(given)) return String.fromCharCode(...(given as readonly JsonValue[]).map(byteOf));
  if (typeof given !== "string") throw new JsonProblem("base64 is needed");
  const text = given.replaceAll(/[\r\n]/gu, "");
  if (!/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/u.test(text))
    throw new JsonProblem("illegal base64 data");
  return fromArray(Buffer.from(text, "base64"));
}

function byteOf(given: JsonValue): number {
  if (given === null) return 0;
  const digits = literalOf(given)?.digits;
  if (digits === undefined || !/^\d+$/u.test(digits) || Number(digits) > 0xff)
    throw new JsonProblem("a number of one byte is needed");
  return Number(digits);
}

/** Parses an integer. The contents of a quoted value are parsed as JSON again. */
function integerOf(given: JsonValue, signed: boolean): bigint {
  if (typeof given === "string") {
    const [inner, ...more] = allValues(given);
    if (inner === undefined || typeof inner === "string" || more.length > 0)
      throw new JsonProblem(`${given} is not an integer`);
    return inner === null ? 0n : integerOf(inner, signed);
  }
  const digits = literalOf(given)?.digits;
  if (digits === undefined || !/^-?\d+$/u.test(digits)) throw new JsonProblem("a whole number is needed");
  const value = BigInt(digits);
  const fits = signed ? BigInt.asIntN(64, value) === value : BigInt.asUintN(64, value) === value;
  if (!fits) throw new JsonProblem(`${digits} has more than 64 bits`);
  return value;
}

export function literalOf(given: JsonValue): NumberLiteral | null {
  return given !== null && typeof given === "object" && "digits" in given ? given : null;
}

/** Accepts an enum value's name or number. */
function enumOf(field: ProtoField, given: JsonValue): string | undefined {
  const written = literalOf(given);
  if (written !== null) return enumName(field, Number(integerOf(written, true)));
  const known = field.names?.find((name) => name === given && name !== UNRECOGNIZED);
  if (known === undefined) throw new JsonProblem("unknown enum value");
  return known;
}

// ── writing ──

export function writeMessage(of: Descriptor, value: object): { readonly [key: string]: Json | undefined } {
  const json: Record<string, Json> = {};
  for (const [key, field] of Object.entries(of.fields)) {
    const item = (value as Readonly<Record<string, unknown>>)[key];
    if (item === undefined) continue;
    if (field.repeated) {
      const items = item as readonly unknown[];
      if (items.length > 0) json[protoName(key, field)] = items.map((each) => jsonOf(field, each));
    } else if (field.nullable ? item !== null : item !== zeroOf(field)) {
      json[protoName(key, field)] = jsonOf(field, item);
    }
  }
  return json;
}

function jsonOf(field: ProtoField, value: unknown): Json {
  switch (field.kind) {
    case "bytes":
      return Buffer.from(toArray(value as Bytes)).toString("base64");
    case "int":
      return String(value);
    case "message":
      return writeMessage((field.message as () => Descriptor)(), value as object);
    default:
      return value as Json;
  }
}

/**
 * Expands `{"$fill":[text, n]}` to the base64 of `text` repeated n times. Recorded requests use this form to abbreviate
 * long values.
 */
export function expandFill(json: Json): Json {
  if (Array.isArray(json)) return json.map((item: Json) => expandFill(item));
  if (json === null || typeof json !== "object") return json;
  const [text, count] = ((json as { readonly [key: string]: Json })["$fill"] ?? []) as readonly [string?, number?];
  if (text !== undefined) return Buffer.from(text.repeat(count ?? 0), "utf8").toString("base64");
  return Object.fromEntries(Object.entries(json).map(([key, value]) => [key, expandFill(value as Json)]));
}
