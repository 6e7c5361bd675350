import * as fc from "fast-check";
import { expect, it } from "vitest";
import { contains, type MvccKeyRange } from "../mvcc/span.ts";
import { WatcherGroup } from "./watcher-group.ts";

const letters = fc.string({ unit: fc.constantFrom("a", "b", "\0", "\xff"), minLength: 1, maxLength: 3 });
const span: fc.Arbitrary<MvccKeyRange> = fc.record({
  key: letters,
  rangeEnd: fc.oneof(fc.constant(""), fc.constant("\0"), letters),
});

it("finds exactly the watchers whose range contains a key, after any additions and removals", async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(span, fc.boolean())), fc.array(letters), (added, keys) => {
      const group = new WatcherGroup<MvccKeyRange>();
      const inside = new Set<MvccKeyRange>();
      for (const [one, stays] of added) {
        group.add(one);
        inside.add(one);
        const found = new Set<MvccKeyRange>();
        group.each("a", (each) => found.add(each));
        expect(found.has(one)).toBe(contains(one, "a"));
        if (stays) continue;
        group.delete(one);
        inside.delete(one);
      }
      for (const key of keys) {
        const found: MvccKeyRange[] = [];
        group.each(key, (each) => found.push(each));
        expect(found).toHaveLength(new Set(found).size);
        expect(new Set(found)).toEqual(new Set([...inside].filter((each) => contains(each, key))));
      }
    }),
  );
});
