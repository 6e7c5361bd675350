/** `node:buffer`. The package lacks `base64url`, although its `base64` decodes both alphabets. */
import { Buffer } from "buffer";
import { DOMException } from "./events.ts";

type Method = (this: unknown, ...args: unknown[]) => unknown;

const isUrlSafe = (encoding: unknown): boolean => encoding === "base64url";

/** @param first the first argument that can be an encoding */
function addBase64Url(owner: object, name: string, first: number): void {
  const method = Reflect.get(owner, name) as Method;
  Reflect.set(owner, name, function (this: unknown, ...args: unknown[]): unknown {
    if (args.length <= first || !isUrlSafe(args.at(-1))) return method.apply(this, args);
    return method.apply(this, args.with(args.length - 1, "base64"));
  });
}
addBase64Url(Buffer, "isEncoding", 0);
addBase64Url(Buffer, "from", 1);
addBase64Url(Buffer, "byteLength", 1);
addBase64Url(Buffer.prototype, "write", 1);

const toString: Method = Buffer.prototype.toString;
Buffer.prototype.toString = function (encoding?: string, start?: number, end?: number): unknown {
  if (!isUrlSafe(encoding)) return toString.call(this, encoding, start, end);
  return (toString.call(this, "base64", start, end) as string)
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
};

function recode(text: string, valid: RegExp, from: BufferEncoding, to: BufferEncoding): string {
  if (!valid.test(text)) throw new DOMException("Invalid character", "InvalidCharacterError");
  return Buffer.from(text, from).toString(to);
}

const BASE64 = /^(?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}(?:==)?|[a-z\d+/]{3}=?)?$/i;
export const atob = (text: unknown): string => recode(String(text).replaceAll(/\s/g, ""), BASE64, "base64", "latin1");
export const btoa = (text: unknown): string => recode(String(text), /^[^\u0100-\uffff]*$/, "latin1", "base64");

const constants = { MAX_LENGTH: 2 ** 53 - 1, MAX_STRING_LENGTH: 2 ** 29 - 24 };
export const buffer = {
  Buffer,
  atob,
  btoa,
  constants,
  kMaxLength: constants.MAX_LENGTH,
  kStringMaxLength: constants.MAX_STRING_LENGTH,
  INSPECT_MAX_BYTES: 50,
};
