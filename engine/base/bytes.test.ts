import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ByteReader, ByteWriter, crc32c } from "./bytes.ts";

function crcBitByBit(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 1 ? (crc >>> 1) ^ 0x82f63b78 : crc >>> 1;
  }
  return ~crc >>> 0;
}

it("computes CRC-32C over any part of a buffer, also in two steps", async () => {
  expect(crc32c(new TextEncoder().encode("123456789"))).toBe(0xe3069283);
  const property = fc.property(
    fc.uint8Array({ minLength: 20, maxLength: 90 }),
    fc.nat(9),
    fc.nat(9),
    (all, skip, cut) => {
      const view = all.subarray(skip);
      expect(crc32c(view, cut, view.length, crc32c(view, 0, cut))).toBe(crcBitByBit(view));
    },
  );
  await fc.assert(property);
});

it("writes text as UTF-8 and any safe integer, after whatever came before", async () => {
  const text = fc.oneof(
    fc.string(),
    fc.string({ unit: "binary" }),
    fc.constantFrom("é".repeat(100), "x".repeat(2_000), "a\ud800"),
  );
  const property = fc.property(fc.array(fc.tuple(text, fc.maxSafeNat())), (fields) => {
    const out = new ByteWriter(1);
    for (const [value, number] of fields) {
      out.text(value);
      out.varint(number);
    }
    const reader = new ByteReader(out.take());
    const read = fields.map(() => [[...reader.bytes()], reader.varint()]);
    expect(read).toEqual(fields.map(([value, number]) => [[...new TextEncoder().encode(value)], number]));
    expect(reader.left).toBe(0);
  });
  await fc.assert(property);
});
