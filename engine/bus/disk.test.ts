import { describe, expect, it } from "vitest";
import { rngFor } from "../base/rng.ts";
import type { ByteSequence } from "../base/spliced-bytes.ts";
import { Disk } from "./disk.ts";

const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);
const contents = (disk: Disk): Record<string, number[]> =>
  Object.fromEntries(disk.read().map(({ name, bytes: held }) => [name, [...held]]));

describe("a crash", () => {
  it("loses unsynced writes", () => {
    const disk = new Disk();
    disk.append("a", bytes(1, 2));
    disk.beginSync();
    disk.append("a", bytes(3));
    disk.endSync();
    disk.append("b", bytes(4));
    disk.crash(false, rngFor(1, "disk"));
    expect(contents(disk)).toEqual({ a: [1, 2] });
  });

  it("loses writes whose sync is still in progress", () => {
    const disk = new Disk();
    disk.append("a", bytes(1));
    disk.beginSync();
    disk.crash(false, rngFor(1, "disk"));
    expect(contents(disk)).toEqual({});
  });

  it("brings back a removed and a truncated file whose change was not synced", () => {
    const disk = new Disk();
    disk.append("a", bytes(1, 2, 3));
    disk.append("b", bytes(4));
    disk.beginSync();
    disk.endSync();
    disk.truncate("a", 1);
    disk.append("a", bytes(9));
    disk.remove("b");
    disk.crash(false, rngFor(1, "disk"));
    expect(contents(disk)).toEqual({ a: [1, 2, 3], b: [4] });
  });

  it("with torn writes keeps a prefix of the unsynced bytes, of every length in turn", () => {
    const lengths = new Set<number>();
    for (let seed = 0; seed < 60; seed += 1) {
      const disk = new Disk();
      disk.append("a", bytes(1));
      disk.beginSync();
      disk.endSync();
      disk.append("a", bytes(2, 3, 4));
      disk.crash(true, rngFor(seed, "disk"));
      const held = contents(disk)["a"] ?? [];
      expect([1, 2, 3, 4].slice(0, held.length)).toEqual(held);
      lengths.add(held.length);
    }
    expect([...lengths].sort((a, b) => a - b)).toEqual([1, 2, 3, 4]);
  });

  it("leaves a file that can still be appended to", () => {
    const disk = new Disk();
    disk.append("a", bytes(1));
    disk.beginSync();
    disk.endSync();
    disk.append("a", bytes(2));
    disk.crash(false, rngFor(1, "disk"));
    disk.append("a", bytes(3));
    expect(contents(disk)).toEqual({ a: [1, 3] });
  });
});

describe("a disk checkpoint", () => {
  it("is unaffected by changes to the original after a crash", () => {
    const disk = new Disk();
    disk.append("a", bytes(1));
    disk.beginSync();
    disk.endSync();
    disk.append("a", bytes(2));
    const kept = disk.state();
    disk.crash(false, rngFor(1, "disk"));
    disk.append("a", bytes(3, 3));
    const copy = new Disk(kept);
    expect(contents(copy)).toEqual({ a: [1, 2] });
    copy.crash(false, rngFor(1, "disk"));
    expect(contents(copy)).toEqual({ a: [1] });
    expect(contents(disk)).toEqual({ a: [1, 3, 3] });
  });

  it("resumes identically, without affecting the original", () => {
    const disk = new Disk();
    disk.append("a", bytes(1));
    disk.beginSync();
    disk.append("a", bytes(2));
    const copy = new Disk(disk.state());
    disk.append("a", bytes(3));
    copy.append("a", bytes(4));
    copy.endSync();
    copy.crash(false, rngFor(1, "disk"));
    expect(contents(copy)).toEqual({ a: [1] });
    expect(contents(disk)).toEqual({ a: [1, 2, 3] });
  });
});

it("a flipped bit changes one bit of one byte", () => {
  const disk = new Disk();
  disk.append("a", bytes(0, 0));
  disk.append("a", bytes(0));
  disk.flip("a", 2, 5);
  expect(contents(disk)).toEqual({ a: [0, 0, 32] });
});

describe("spliced chunks", () => {
  const CHUNK = bytes(10, 11, 12, 13);
  const SPLICED = {
    length: 10,
    inline: bytes(1, 2, 3),
    splices: [
      { at: 1, chunk: CHUNK },
      { at: 2, chunk: "\x14\x15\xff" },
    ],
  };
  const FLAT = bytes(1, 10, 11, 12, 13, 2, 20, 21, 255, 3);

  /** The files after each random operation, then those of each checkpoint taken on the way. */
  function history(seed: number, written: ByteSequence): unknown[] {
    const rng = rngFor(seed, "disk");
    let disk = new Disk();
    const checkpoints = [disk.state()];
    const operations = [
      () => disk.append("a", written),
      () => disk.append("a", written),
      () => disk.append("a", bytes(9)),
      () => disk.size("a") > 0 && disk.truncate("a", rng.below(disk.size("a"))),
      () => disk.size("a") > 0 && disk.flip("a", rng.below(disk.size("a")), rng.below(8)),
      () => [disk.beginSync(), disk.endSync()],
      () => disk.crash(true, rng),
      () => checkpoints.push(disk.state()),
      () => (disk = new Disk(structuredClone(checkpoints.at(-1)))),
      () => (disk = new Disk(checkpoints[rng.below(checkpoints.length)])),
    ];
    const steps = Array.from({ length: 30 }, () => {
      operations[rng.below(operations.length)]?.();
      return contents(disk);
    });
    return [...steps, ...checkpoints.map((state) => contents(new Disk(state)))];
  }

  it("behave like copied bytes under torn writes, truncation, bit flips and checkpoints, and never change", () => {
    for (let seed = 1; seed <= 100; seed += 1) expect(history(seed, SPLICED)).toEqual(history(seed, FLAT));
    expect(CHUNK).toEqual(bytes(10, 11, 12, 13));
  });
});

it("a large write is copied, so that the writer can reuse its buffer, and can be cut anywhere", () => {
  const disk = new Disk();
  const large = Uint8Array.from({ length: 10_000 }, (_, i) => i);
  const expected = [1, ...large, ...large.subarray(0, 5_000), 2];
  disk.append("a", bytes(1));
  disk.append("a", large);
  disk.append("a", large);
  large.fill(0);
  disk.truncate("a", 15_001);
  disk.append("a", bytes(2));
  expect(contents(disk)).toEqual({ a: expected });
});
