/** etcd revisions: historical reads, a transaction and compaction. */
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story.ts";
import { ETCD, etcdctl } from "./parts.ts";

const TXN = ["txn <<EOF", 'mod("price") = "3"', "", "put price 9", "put sale on", "", "", "EOF"].join("\n");
const LOWERED: Fact = { is: "key", key: "price", value: "9", revision: 4 };
const ON_SALE: Fact = { is: "key", key: "sale", value: "on", revision: 4 };
const numbers = (create: number, mod: number, version: number): Fact => ({
  is: "key-numbers",
  key: "price",
  create,
  mod,
  version,
});

export const REVISIONS: ScriptedStory = {
  ...ETCD,
  steps: stepsOf([
    etcdctl(100, "put price 10"),
    etcdctl(600, "put price 12"),
    etcdctl(1_100, "get price --rev=2"),
    etcdctl(1_600, TXN),
    etcdctl(2_100, "del price"),
    etcdctl(2_350, "put price 15"),
    etcdctl(2_600, "compact 4"),
    etcdctl(2_800, "get price --rev=2"),
  ]),
  endsAt: 3.3,
  hasStack: true,
  id: "revisions",
  script: {
    category: "etcd",
    title: ["What was it\nyesterday?", "昨天的值是多少？"],
    titleClaims: [],
    topic: ["Revisions, transactions and compaction", "revision、事务与压缩"],
    poster: 2.55,
    staging: { subject: "store", detail: "key-numbers" },
    speed: 0.06,
    scenes: [
      {
        when: { is: "typed", text: "put price 10" },
        title: ["Every change gets a number.", "每次修改都有一个编号。"],
        text: [
          "etcd stores named values, or keys, on servers that run Raft: its members. The number is the revision. It starts at 1, so this write, a put, gets 2. The new key keeps that as its create_revision.",
          "etcd 把有名字的值（键）存在运行 Raft 的服务器（成员）上。这个编号叫 revision，从 1 开始，所以这次写入（put）得到 2。新建的键把它记为自己的 create_revision。",
        ],
        claims: [all({ is: "key", key: "price", value: "10", revision: 2 }, numbers(2, 2, 1))],
        show: "stack",
        dimsRaft: true,
        still: 0.25,
      },
      {
        when: { is: "typed", text: "put price 12" },
        title: ["A put overwrites nothing.", "put 不会覆盖任何东西。"],
        text: [
          "The old price stays beside the new one: the store is multi-version (MVCC). The key’s mod_revision is its latest change, 3. Its version counts its puts, 2.",
          "旧价格仍留在新价格旁边，这叫多版本（MVCC）。键的 mod_revision 是它最近一次修改，现在是 3；version 是它被写入的次数，现在是 2。",
        ],
        claims: [all({ is: "key", key: "price", value: "12", revision: 3 }, numbers(2, 3, 2))],
        show: "stack",
        dimsRaft: true,
        still: 0.75,
      },
      {
        when: { is: "typed", text: "--rev=2" },
        title: ["So you can read the past.", "所以可以读到过去。"],
        text: [
          "Ask for revision 2, and the price is 10 again. A read changes nothing, and gets no number.",
          "指定 revision 2，读到的价格又是 10。读不改变任何东西，也不占用编号。",
        ],
        claims: [
          { is: "printed", lines: ["price", "10"] },
          always({ is: "key", key: "price", value: "12", revision: 3 }),
        ],
        show: "stack",
        dimsRaft: true,
      },
      {
        when: { is: "typed", text: "txn" },
        title: ["A transaction: if, then.", "事务：先判断，再执行。"],
        text: [
          "It lowers the price and starts a sale, if the price’s mod_revision is still 3. Both changes share revision 4. Nobody can see one without the other.",
          "如果价格的 mod_revision 仍然是 3，就降价并开始促销。两处修改共用 revision 4，谁也不会只看到其中一处。",
        ],
        claims: [
          all({ is: "printed", lines: ["SUCCESS"] }, LOWERED, ON_SALE),
          never(all(LOWERED, not(ON_SALE))),
          never(all(ON_SALE, not(LOWERED))),
        ],
        show: "stack",
        dimsRaft: true,
      },
      {
        when: { is: "typed", text: "del" },
        ask: {
          question: [
            "We delete the price, and put it again. What is its version?",
            "删除 price，再 put 一次。它的 version 是多少？",
          ],
          choices: [
            {
              label: ["1", "1"],
              fact: numbers(6, 6, 1),
              why: [
                "A delete ends the key, so the put creates a new one.",
                "删除终结了这个键，所以 put 创建的是一个新键。",
              ],
            },
            { label: ["4", "4"], fact: numbers(2, 6, 4) },
            { label: ["5", "5"], fact: numbers(2, 6, 5) },
          ],
        },
        title: ["A delete is a change too.", "删除也是一次修改。"],
        text: [
          "It leaves a mark at revision 5, a tombstone. The next put creates the key anew: its create_revision is 6, and its version is 1 again.",
          "它在 revision 5 留下一个标记，叫作墓碑。下一次 put 会重新创建这个键：create_revision 变成 6，version 又从 1 开始。",
        ],
        claims: [{ is: "key", key: "price", value: null, revision: 5 }, numbers(6, 6, 1)],
        show: "stack",
        dimsRaft: true,
        still: 2.55,
      },
      {
        when: { is: "typed", text: "compact" },
        title: ["Compaction discards history.", "压缩之后，过去就没了。"],
        text: [
          "History would fill the disk. Compacting at 4 drops the older prices. The same read gets an error, and the current price stays.",
          "历史会把磁盘占满。在 revision 4 压缩，更早的价格就被丢掉了。同样的读会报错，当前的价格不受影响。",
        ],
        claims: [
          all({ is: "compacted", revision: 4 }, { is: "printed", lines: ["required revision has been compacted"] }),
          always({ is: "key", key: "price", value: "15", revision: 6 }),
        ],
        show: "stack",
        dimsRaft: true,
        until: 3.3,
      },
    ],
  },
};
