import { expect, it } from "vitest";
import { fromText } from "../systems/etcd/core/api/bytes.ts";
import { Output } from "./explore/output.ts";
import { Secrets } from "./secrets.ts";

function secretsOf(values: readonly string[], passwords: readonly string[] = []): Secrets {
  const secrets = new Secrets();
  secrets.add({ values: new Set(values.map(fromText)), passwords: new Set(passwords.map(fromText)) });
  return secrets;
}

const VALUE = 'clé "密码" <a+b>/\\n 100%41?\n😀~~';
const json = (text: string): string => JSON.stringify(text).slice(1, -1);
const escapedBytes = (escape: (byte: number) => string): string => Array.from(Buffer.from(VALUE), escape).join("");

it.each([
  ["plain text", VALUE],
  ["base64", Buffer.from(VALUE).toString("base64")],
  ["base64url", Buffer.from(VALUE).toString("base64url")],
  ["JSON", json(VALUE)],
  ["JSON in JSON", json(json(VALUE))],
  ["ASCII JSON", json(VALUE).replace(/[^ -~]|</g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`)],
  ["hexadecimal escapes", escapedBytes((byte) => `\\x${byte.toString(16).padStart(2, "0")}`)],
  ["octal escapes", escapedBytes((byte) => `\\${byte.toString(8).padStart(3, "0")}`)],
  ["a URL", encodeURI(VALUE)],
  ["a URL's component", encodeURIComponent(VALUE)],
  ["a query string", new URLSearchParams({ v: VALUE }).toString().slice(2)],
  ["a coloured diff", VALUE.replace("密", "\u001b[31m密\u001b[0m")],
])("replaces a value in %s, and keeps the text around it", (_form, printed) => {
  const around = (middle: string): string => `\\t%20\u001b[1m got ${middle} and ${middle}, \\n%20`;
  expect(secretsOf([VALUE]).redact(around(printed))).toBe(around("***"));
});

it.each([
  ["a value of eight bytes, and no shorter one", ["12345678", "abcdefg"], [], "x12345678x abcdefg", "x***x abcdefg"],
  ["three characters of nine bytes", ["数据库"], [], "a数据库b", "a***b"],
  ["overlapping values", ["abcdefghij", "ghijklmnop", "bcdefghi"], [], "(abcdefghijklmnop)", "(***)"],
  [
    "the indented lines of a value",
    ["first line\r\nsecond line\n"],
    [],
    "# first line\n#  second line",
    "# ***\n#  ***",
  ],
  ["a value after a backslash", ["token-123"], [], String.raw`C:\token-123`, String.raw`C:\***`],
  ["short passwords as words", [], ["a", "root", ""], "a chroot, as root:a cm9vdA==", "*** chroot, as ***:*** ***"],
  ["a short password after an escape", [], ["root"], String.raw`x\nroot`, String.raw`x\n***`],
  ["a repetitive value", ["x".repeat(50_000)], [], `(${"x".repeat(200_000)})`, "(***)"],
])("replaces %s", (_what, values, passwords, text, expected) => {
  expect(secretsOf(values, passwords).redact(text)).toBe(expected);
});

it("tells many similar values from the text that only resembles them", () => {
  const numbered = (first: number): string[] => Array.from({ length: 10_000 }, (_, i) => `a-${first + 2 * i}-of-many`);
  const others = numbered(1).join();
  expect(secretsOf(numbered(0)).redact(`${others} ${numbered(0).join()}`)).toBe(`${others} ${"***,".repeat(9_999)}***`);
});

it("a test's output is redacted before it is shortened, with the secrets that came after it", () => {
  const [secrets, value] = [new Secrets(), "0123456789".repeat(99)];
  const output = new Output(secrets);
  for (const chunk of ["ok\n".repeat(20), `Error: ${value.slice(0, 9)}`, value.slice(9)]) output.add(chunk);
  secrets.add({ values: new Set([value]), passwords: new Set() });
  const shown = [output.lastLine, output.lines.at(-1), output.errorLines[0], output.text.slice(60)];
  expect(new Set(shown)).toEqual(new Set(["Error: ***"]));
});
