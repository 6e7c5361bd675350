/** etcd revisions: historical reads, a transaction and compaction. */
import { stepsOf } from "../../cases.ts";
import { always, never } from "../../claims.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { ScriptedStory } from "../../story-data.ts";
import { ETCD, etcdctl } from "./parts.ts";

const TXN = ["txn <<EOF", 'mod("price") = "3"', "", "put price 9", "put sale on", "", "", "EOF"].join("\n");
const LOWERED: Fact = { is: "key", key: "price", value: "9", revision: 4 };
const ON_SALE: Fact = { is: "key", key: "sale", value: "on", revision: 4 };

export const REVISIONS: ScriptedStory = {
  ...ETCD,
  steps: stepsOf([
    etcdctl(100, "put price 10"),
    etcdctl(600, "put price 12"),
    etcdctl(1_100, "get price --rev=2"),
    etcdctl(1_600, TXN),
    etcdctl(2_100, "del sale"),
    etcdctl(2_600, "compact 4"),
    etcdctl(2_800, "get price --rev=2"),
  ]),
  endsAt: 3.3,
  id: "revisions",
  script: {
    category: "etcd",
    title: ["What was it\nyesterday?", "昨天它是多少？"],
    titleClaims: [],
    topic: ["Revisions, transactions and compaction", "revision、事务与压缩"],
    poster: 2.4,
    speed: 0.06,
    scenes: [
      {
        when: { is: "typed", text: "put price 10" },
        title: ["Every change gets a number.", "每次修改都有一个编号。"],
        text: [
          "The number is the revision: one counter for the whole store. An empty store is at 1, so this put is revision 2.",
          "这个编号叫 revision，整个存储共用一个计数器。空的存储是 1，所以这次 put 是 revision 2。",
        ],
        claims: [{ is: "key", key: "price", value: "10", revision: 2 }],
        show: "servers",
      },
      {
        when: { is: "typed", text: "put price 12" },
        title: ["A put overwrites nothing.", "put 不会覆盖任何东西。"],
        text: [
          "The new price is revision 3. The old one stays beside it. This is called MVCC: many versions of one key.",
          "新价格是 revision 3，旧价格仍留在旁边。这就是 MVCC：一个键有多个版本。",
        ],
        claims: [{ is: "key", key: "price", value: "12", revision: 3 }],
        show: "servers",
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
        show: "servers",
      },
      {
        when: { is: "typed", text: "txn" },
        title: ["A transaction: if, then.", "事务：先判断，再执行。"],
        text: [
          "If the price was last changed at revision 3, lower it and start a sale. Both changes share revision 4. Nobody can see one without the other.",
          "如果价格最后一次修改是在 revision 3，就降价并开始促销。两处修改共用 revision 4，谁也不会只看到其中一处。",
        ],
        claims: [
          all({ is: "printed", lines: ["SUCCESS"] }, LOWERED, ON_SALE),
          never(all(LOWERED, not(ON_SALE))),
          never(all(ON_SALE, not(LOWERED))),
        ],
        show: "servers",
      },
      {
        when: { is: "typed", text: "del" },
        title: ["A delete is a change too.", "删除也是一次修改。"],
        text: [
          "It leaves a mark at revision 5, a tombstone. At revision 4 the sale is still on.",
          "它在 revision 5 留下一个标记，叫作墓碑。在 revision 4 上，促销依然存在。",
        ],
        claims: [{ is: "key", key: "sale", value: null, revision: 5 }],
        show: "servers",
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
          always(LOWERED),
        ],
        show: "servers",
        until: 3.3,
      },
    ],
  },
};
