/**
 * Formats a message as Go's encoding/json formats its gogo/protobuf struct: fields in number order, zero values
 * omitted, bytes in base64, and enums and 64-bit integers as numbers. (pkg.go.dev/encoding/json)
 */
import { base64 } from "../../api/base64.ts";
import type { Bytes } from "../../api/bytes.ts";
import { type Descriptor, type ProtoField, protoName, zeroOf } from "../../api/proto.ts";

export function goJson<T>(of: Descriptor<T>, value: T): string {
  return `{${members(of, value).join(",")}}`;
}

/** The object's members without the braces, for inlining as Go does with an embedded struct. */
export function members<T>(of: Descriptor<T>, value: T): readonly string[] {
  const from = value as Readonly<Record<string, unknown>>;
  // A oneof is a separate field, which wraps the chosen member under its capitalized name.
  if (of.name === "ResponseOp") return oneOf(of, from);
  return Object.entries(of.fields)
    .sort(([, a], [, b]) => a.number - b.number)
    .filter(([key, f]) => !isEmpty(f, from[key]))
    .map(([key, f]) => `${jsonString(protoName(key, f))}:${member(f, from[key])}`);
}

function isEmpty(f: ProtoField, value: unknown): boolean {
  return f.repeated ? (value as readonly unknown[]).length === 0 : value === zeroOf(f);
}

function member(f: ProtoField, value: unknown): string {
  if (!f.repeated) return scalar(f, value);
  return `[${(value as readonly unknown[]).map((one) => scalar(f, one)).join(",")}]`;
}

function scalar(f: ProtoField, value: unknown): string {
  switch (f.kind) {
    case "bytes":
      return `"${base64(value as Bytes)}"`;
    case "string":
      return jsonString(value as string);
    case "enum":
      return String((f.names as readonly unknown[]).indexOf(value));
    case "message":
      return goJson((f.message as () => Descriptor)(), value);
    default:
      return String(value);
  }
}

function oneOf(of: Descriptor, from: Readonly<Record<string, unknown>>): readonly string[] {
  for (const [key, f] of Object.entries(of.fields)) {
    if (from[key] === null) continue;
    return [`"Response":{"${key[0]?.toUpperCase() ?? ""}${key.slice(1)}":${scalar(f, from[key])}}`];
  }
  return ['"Response":null'];
}

/** Quotes a string, escaping `<`, `>` and `&` as Go does for HTML safety. */
export function jsonString(text: string): string {
  const escaped = JSON.stringify(text).replace(
    /[<>&\u2028\u2029]|\\[bf]/g,
    (found) => `\\u${(found === "\\b" ? 8 : found === "\\f" ? 12 : found.charCodeAt(0)).toString(16).padStart(4, "0")}`,
  );
  return escaped;
}
