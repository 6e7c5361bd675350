import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ByteWriter, crc32c, sameBytes } from "./bytes.ts";
import { NestedWriter } from "./nested-writer.ts";
import { flatten, isSpliced, SPLICE_MIN } from "./spliced-bytes.ts";

type Field = Uint8Array | string | readonly Field[];

const size = fc.constantFrom(0, 3, 127, 128, SPLICE_MIN - 1, SPLICE_MIN, 16_384);
const array = fc.tuple(size, fc.nat(255)).map(([n, first]) => new Uint8Array(n).map((_, i) => first + i));
const leaf = fc.oneof(
  array,
  array.map((bytes) => String.fromCharCode(...bytes)),
);
const nested = (field: fc.Arbitrary<Field>): fc.Arbitrary<Field[]> => fc.array(fc.oneof(leaf, field), { maxLength: 3 });
const message = nested(nested(nested(leaf)));

function write(out: NestedWriter, field: Field): void {
  if (typeof field === "string") return out.byteString(field);
  if (field instanceof Uint8Array) return out.bytes(field);
  const start = out.openLength();
  for (const inner of field) write(out, inner);
  out.closeLength(start);
}

it("a splicing writer produces the bytes, lengths and checksums of a copying writer", async () => {
  const property = fc.property(leaf, message, (before, fields) => {
    const results = [false, true].map((splicing) => {
      const inner = new NestedWriter(16, { splicing });
      write(inner, before);
      const start = inner.length;
      write(inner, fields);
      const tail = [inner.lengthFrom(start), inner.crc(start)];
      const outer = new ByteWriter(16, { splicing });
      outer.sequence(inner.takeSequence());
      outer.u8(7);
      return { tail, crc: outer.crc(0), bytes: flatten(outer.takeSequence()) };
    });
    const [copied, spliced] = results as [(typeof results)[0], (typeof results)[0]];
    expect(sameBytes(spliced.bytes, copied.bytes)).toBe(true);
    expect([spliced.tail, spliced.crc]).toEqual([copied.tail, crc32c(copied.bytes)]);
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

it("keeps a large field by reference, and forgets it once it is taken", () => {
  const out = new ByteWriter(16, { splicing: true });
  const large = new Uint8Array(SPLICE_MIN);
  out.bytes(large);
  const taken = out.takeSequence();
  expect(isSpliced(taken) && taken.splices[0]?.chunk).toBe(large);
  out.u8(1);
  expect(out.takeSequence()).toEqual(Uint8Array.of(1));
});
