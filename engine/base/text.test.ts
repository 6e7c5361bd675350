import { expect, it } from "vitest";
import { decodeText } from "./text.ts";

const TEXT = "when key 锁 is \uFFFD";
const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");

it.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a mark", Buffer.from(`\uFEFF${TEXT}`)],
  ["UTF-16", utf16(`\uFEFF${TEXT}`)],
  ["big-endian UTF-16", utf16(`\uFEFF${TEXT}`).swap16()],
])("reads %s", (_, bytes) => expect(decodeText(bytes)).toEqual({ text: TEXT, isValid: true }));

it.each([
  ["UTF-16 without a mark", utf16("heal")],
  ["big-endian UTF-16 without a mark", utf16("heal").swap16()],
  ["Windows-1252 in the last byte", Buffer.from("café", "latin1")],
  ["half a UTF-16 code unit", utf16("\uFEFFheal").subarray(0, -1)],
])("%s is invalid", (_, bytes) => expect(decodeText(bytes).isValid).toBe(false));
