import { describe, expect, it } from "vitest";
import { appendOnly, copyOf } from "../base/append-only.ts";
import { ListReceiver, ListSender, withWholeLists } from "./lists.ts";

interface Kept {
  readonly name: string;
  readonly parts: readonly { readonly list: ReturnType<typeof appendOnly<number>>; readonly bytes: Uint8Array }[];
}

/** A sender and a receiver that copy each message, as `postMessage` does. */
function road() {
  const sender = new ListSender();
  const receiver = new ListReceiver();
  const posted: number[] = [];
  return {
    posted,
    send: (...lists: readonly (readonly number[])[]): number[][] => {
      const parts = lists.map((list) => ({ list: appendOnly(list), bytes: Uint8Array.of(lists.length) }));
      const abridged = structuredClone(sender.encode({ name: "n1", parts } satisfies Kept));
      posted.push(JSON.stringify(abridged).length);
      const kept = receiver.decode(abridged) as Kept;
      expect(kept.name).toBe("n1");
      return kept.parts.map(({ list, bytes }) => {
        expect(bytes).toEqual(Uint8Array.of(lists.length));
        return copyOf(list);
      });
    },
    receiver,
    sender,
  };
}

describe("append-only lists posted between threads", () => {
  it("are sent in full first, and then as deltas", () => {
    const { send, posted } = road();
    const list = Array.from({ length: 1_000 }, (_, i) => i);
    expect(send(list)).toEqual([list]);
    list.push(1_000);
    expect(send(list)).toEqual([list]);
    expect(posted[1]).toBeLessThan((posted[0] ?? 0) / 10);
  });

  it("are sent in full again when the array is replaced", () => {
    const { send } = road();
    const list = [1, 2, 3];
    send(list);
    expect(send([1, 9])).toEqual([[1, 9]]);
    expect(send(list)).toEqual([list]);
  });

  it("are told apart by their order", () => {
    const { send } = road();
    const [a, b] = [[1], [2, 3]];
    send(a, b);
    a.push(10);
    b.push(20);
    expect(send(a, b)).toEqual([
      [1, 10],
      [2, 3, 20],
    ]);
    expect(send(b)).toEqual([[2, 3, 20]]);
    expect(send(a, b)).toEqual([a, b]);
  });

  it("an earlier checkpoint is unaffected by later appends", () => {
    const { sender, receiver } = road();
    const list = [1, 2];
    const post = () => receiver.decode(structuredClone(sender.encode({ list: appendOnly(list) })));
    const early = post() as { readonly list: ReturnType<typeof appendOnly<number>> };
    list.push(3);
    post();
    expect(copyOf(early.list)).toEqual([1, 2]);
    expect(withWholeLists(early)).toEqual({ list: { appendOnly: [1, 2], length: 2 } });
  });

  it("other data is passed through unchanged", () => {
    const other = { map: new Map([[1, new Set(["a"])]]), bytes: Uint8Array.of(7), none: null };
    const { sender, receiver } = road();
    expect(receiver.decode(structuredClone(sender.encode(other)))).toEqual(other);
    expect(withWholeLists(other)).toEqual(other);
  });

  it("a delta that does not continue the list is rejected", () => {
    const { sender, receiver } = road();
    const list = [1];
    sender.encode({ list: appendOnly(list) });
    list.push(2);
    expect(() => receiver.decode(sender.encode({ list: appendOnly(list) }))).toThrow(
      /does not continue the received list/,
    );
  });
});
