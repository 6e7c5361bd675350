import { beforeAll, expect, it } from "vitest";
import { CANDIDACIES_KEPT, MS, type ProcessId, SECOND } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { clusterOf } from "../../../shared/view/facts.ts";
import {
  byId,
  entryView,
  etcdMirror,
  labClientView,
  labView,
  leaseView,
  memberView,
} from "../../../playback/store/testing.ts";
import { electionNews } from "./election-news.ts";
import { headline } from "./cluster-status.ts";
import { diskNews, majorityText, stallNews, waitText } from "../../stage/waits/stalls.ts";
import { stallOf, waitOf } from "../../stage/waits/waits.ts";

/** Changes to a healthy cluster at 10 s, in which n1 leads. */
interface Facts {
  readonly n1?: object;
  readonly n2?: object;
  readonly n3?: object;
  /** Null if no leader has a quorum. */
  readonly leader?: null;
  readonly hasQuorum?: false;
  /** Pairs such as "n1-n2" that cannot reach each other. */
  readonly apart?: string;
  /** For each member with a slow disk, the milliseconds of an fsync. It is in the middle of one. */
  readonly disks?: Record<string, number>;
  /** A request of A, or a watch of A, on n2. */
  readonly request?: object;
  readonly watch?: object;
  readonly etcd?: object;
  readonly view?: object;
}

const A = "c1" as ProcessId;
const [PAUSED, CRASHED] = [{ liveness: "paused" }, { liveness: "crashed" }];
const NO_LEADER: Facts = { n1: { role: "follower" }, leader: null };
const N2_ALONE = "n2-n1 n2-n3";

function viewOf({ apart = "", disks = {}, request, watch, ...facts }: Facts): Mirror {
  const asked = { id: "1", client: A, member: "n2", outcome: "pending", sentAt: 0, entry: null, steps: [] };
  const view = etcdMirror({
    requests: byId(
      ...(request
        ? [
            { ...asked, ...request },
            { ...asked, id: "2", client: "c9" },
          ]
        : []),
    ),
    watches: byId(
      ...(watch
        ? [
            { id: "1", client: A, member: "n2", ...watch },
            { id: "2", client: "c9" },
          ]
        : []),
    ),
    ...facts.etcd,
  } as never);
  const members = [...view.members.values()].map((member) => ({
    ...member,
    fsyncs: Number(member.id in disks),
    ...facts[member.id as "n1"],
  }));
  const pairs = apart.split(" ").map((pair) => pair.split("-"));
  return {
    ...view,
    at: 10 * SECOND,
    members: byId(...members),
    clients: byId({ id: A, liveness: "running" }, { id: "c2", liveness: "running" }),
    cuts: new Set(pairs.flatMap(([a, b]) => (b ? [`${a}>${b}`, `${b}>${a}`] : []))),
    status: { since: 1, leader: facts.leader === null ? null : "n1", hasQuorum: facts.hasQuorum ?? true },
    slow: { links: [], disks: Object.entries(disks).map(([id, ms]) => ({ id, takes: ms * MS })) },
    ...facts.view,
  } as never;
}

/** The English text. The Chinese one must be complete wherever there is an English one. */
function inBoth(textOf: (language: ReturnType<typeof languageOf>) => unknown[]): string {
  const english = textOf(languageOf("en"));
  const chinese = textOf(languageOf("zh-CN")).filter((_, i) => typeof english[i] === "string" && english[i] !== "");
  for (const text of chinese) expect(text).toMatch(/^(?!.*undefined).*\p{sc=Han}/u);
  return english.join(" | ").replaceAll("\u00a0", " ");
}

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

const NEWER_LEADER = { role: "leader", term: 2 };
const withoutN3 = { members: new Map([...etcdMirror().members].slice(0, 2)) };

it.each<[Facts, object]>([
  [{}, { status: { is: "leads" }, rival: null, absent: false }],
  [{ view: { members: new Map() } }, { status: { is: "starting" } }],
  [{ view: withoutN3 }, { absent: true }],
  [{ apart: N2_ALONE }, { rival: null }],
  [
    { n2: NEWER_LEADER, apart: N2_ALONE },
    { status: { is: "leads", leader: "n1" }, rival: "n2" },
  ],
  [{ n2: NEWER_LEADER, leader: null }, { status: { is: "alone", leader: "n2" } }],
  [NO_LEADER, { status: { is: "waiting" } }],
  [{ ...NO_LEADER, n2: { role: "pre-candidate" } }, { status: { is: "pre-campaign", candidate: "n2", term: 2 } }],
  [{ n1: CRASHED, leader: null, apart: "n2-n3" }, { status: { is: "majority-apart" } }],
])("the cluster's status (%#)", (facts, expected) =>
  expect(headline(clusterOf(viewOf(facts)))).toMatchObject(expected),
);

const won = (term: number, given: object = {}) => ({ outcome: "won", pre: false, term, to: term + 6, ...given });
const open = (candidate: string) => ({ outcome: "open", candidate });
const after = (...candidacies: object[]) => ({ view: { candidacies } });
const LEASED = { etcd: { leases: byId(leaseView("a", A)) } };
const FAILED = Array.from({ length: CANDIDACIES_KEPT - 1 }, () => ({ outcome: "lost" }));
const [ELECTED, KEPT] = ["n1 is elected for term 1.", "The new leader has every committed key"];
const WAITING = "No write can commit until a quorum elects a leader. | ";
const STUCK = "Nothing commits without a majority, so no key is put or deleted";

it.each<[Facts, string]>([
  [{ ...NO_LEADER, view: { etcd: null } }, ""],
  [{ ...NO_LEADER, view: { status: { since: 0 } } }, ""],
  [after(won(1)), ""],
  [after(won(1, { pre: true }), { outcome: "lost" }, won(1)), ""],
  [after(won(2), won(3)), ""],
  [after(won(1), won(0)), `${ELECTED} | ${KEPT}. | 7`],
  [after(...FAILED, won(1)), `${ELECTED} | ${KEPT}. | 7`],
  [{ ...LEASED, ...after(won(0), won(1)) }, `${ELECTED} | ${KEPT}, and restarts the leases’ timers. | 7`],
  [{ view: { candidacies: [won(0), won(1)], violation: {} } }, `${ELECTED} |  | 7`],
  [
    { ...LEASED, view: { candidacies: [won(0), won(1)], violation: {} } },
    `${ELECTED} | The new leader restarts the leases’ timers. | 7`,
  ],
  [NO_LEADER, `The cluster has no leader. | ${WAITING}`],
  [{ ...NO_LEADER, hasQuorum: false }, `The cluster has no leader. | ${WAITING}`],
  [
    { ...NO_LEADER, ...LEASED },
    "The cluster has no leader. | No write can commit and no lease can expire until a quorum elects a leader. | ",
  ],
  [{ ...NO_LEADER, ...after({ ...open("n3"), outcome: "lost" }, open("n2")) }, `n2 starts an election. | ${WAITING}`],
  [{ ...NO_LEADER, n3: CRASHED, ...after(open("n3"), open("n2")) }, `n2 starts an election. | ${WAITING}`],
  [{ ...NO_LEADER, ...after(open("n2"), open("n3")) }, `Several members start elections. | ${WAITING}`],
  [
    { ...NO_LEADER, disks: { n2: 3_000, n3: 2_000 } },
    "The cluster has no leader. | An fsync takes up to 3 s on n2 and n3. | ",
  ],
  [{ n1: PAUSED, leader: null }, `The leader, n1, is paused. | ${WAITING}`],
  [{ n1: PAUSED, n2: PAUSED, leader: null, hasQuorum: false }, `The cluster has no quorum. | ${STUCK}. | `],
  [
    { n1: CRASHED, n2: CRASHED, leader: null, ...LEASED },
    `The cluster has no quorum. | ${STUCK}, even if its lease runs out. | `,
  ],
  [{ apart: "n1-n2 n1-n3", leader: null }, `n1 has lost its quorum. | ${STUCK}. | `],
])("the election's news (%#)", (facts, expected) => {
  expect(inBoth((language) => Object.values(electionNews(viewOf(facts), language) ?? {}))).toBe(expected);
});

const threadsOf = (...waits: string[]) => ({
  view: {
    lab: labView({
      clients: [labClientView("c2"), labClientView("c1", { threads: waits.map((one) => ({ waits: one })) as never })],
    }),
  },
});

it.each<[Facts, string | undefined]>([
  [{}, undefined],
  [{ request: {}, watch: {} }, "request"],
  [{ request: {}, view: { etcd: null } }, undefined],
  [{ request: {}, view: { clients: new Map() } }, undefined],
  [{ request: { sentAt: 9 * SECOND }, n2: CRASHED }, undefined],
  [{ request: {}, n2: CRASHED }, "request"],
  [{ request: { isCancelled: true } }, undefined],
  [{ request: { outcome: "done" }, watch: {} }, "watch"],
  [{ watch: { state: "cancelled" } }, undefined],
  [{ watch: {}, ...threadsOf("time", "event") }, "watch"],
  [{ watch: {}, ...threadsOf("time") }, undefined],
])("what a client waits for (%#)", (facts, expected) => {
  const wait = waitOf(viewOf(facts), A);
  expect(wait ? `${wait.member} ${wait.request ? "request" : "watch"}` : undefined).toBe(expected && `n2 ${expected}`);
});

const staged = (stage: "lost" | "stored"): Facts => ({
  request: { entry: { term: 1, index: 5 } },
  etcd: { entries: byId(entryView(5, { stage })) },
});
const stepped = (stage: string, second: number): Facts => ({
  request: {
    steps: [
      { stage: "received", at: 0 },
      { stage, at: second * SECOND },
    ],
  },
});

it.each<[Facts, string | null]>([
  [{}, null],
  [{ apart: "c1-n2", n2: PAUSED }, "unreachable"],
  [{ n2: PAUSED }, "paused"],
  [{ apart: N2_ALONE }, "noQuorum"],
  [{ apart: "n2-n1" }, "noLeader"],
  [NO_LEADER, "noLeader"],
  [{ disks: { n2: 200 } }, "slowDisk"],
  [{ disks: { n2: 199 } }, null],
  [{ disks: { n2: 200 }, n2: { fsyncs: 0 } }, null],
  [{ disks: { n1: 200, n3: 100 } }, "slowDisk"],
  [{ disks: { n3: 200 } }, null],
  [{ disks: { n3: 200, n2: 200 } }, "slowDisk"],
  [{ disks: { n3: 200 }, n1: CRASHED, leader: null }, "slowDisk"],
  [{ disks: { n1: 200 }, request: { outcome: "done" }, watch: {} }, null],
  [staged("lost"), "dropped"],
  [staged("stored"), null],
  [{ request: staged("lost").request! }, null],
  [stepped("forwarded", 8.9), "dropped"],
  [stepped("forwarded", 9), null],
  [stepped("proposed", 0), null],
])("the cause of a stall on n2 (%#)", (facts, cause) => {
  const view = viewOf({ request: {}, ...facts });
  expect(stallOf(view, waitOf(view, A)!)).toBe(cause);
});

const lab = (holder: string | null, standing = "none") => ({
  lab: labView({
    queue: holder ? [{ client: holder }] : [],
    clients: [labClientView("c2"), labClientView("c1", { standing, threads: [{ waits: "event" }] } as never)],
  } as never),
});
const asking = (method: string, facts: Facts): Facts => ({ request: { method }, view: lab(null), ...facts });

it.each<[Facts, string]>([
  [{ request: { sentAt: 8 * SECOND }, view: lab(null) }, "asks n2 |  | "],
  [asking("KV/Put", {}), "asks n2 | n2 has not answered. | A’s put went to n2, which has not answered yet."],
  [asking("Lock/Lock", {}), "asks n2 |  | "],
  [asking("KV/Put", { n2: CRASHED }), "asks n2 | n2 is down. | A’s put went to n2, which is down."],
  [asking("KV/Put", { n2: PAUSED }), "asks n2 | n2 is paused. | A’s put went to n2, which is paused."],
  [
    asking("KV/Range", { apart: "c1-n2" }),
    "asks n2 | It cannot reach n2. | A’s read went to n2, which it cannot reach.",
  ],
  [asking("KV/Txn", { apart: N2_ALONE }), "asks n2 | n2 has no quorum. | A’s request went to n2, which has no quorum."],
  [
    asking("KV/Txn", { apart: "n2-n1", view: lab(null, "releasing") }),
    "asks n2 | n2 reaches no leader. | A’s unlock went to n2, which reaches no leader.",
  ],
  [
    { ...staged("lost"), view: lab(null) },
    "asks n2 | It is not in the log. | A’s request went to n2, but is not in the leader’s log.",
  ],
  [{ request: { sentAt: 9_901 * MS }, n2: PAUSED, view: lab(null) }, "asks n2 |  | "],
  [
    { request: { sentAt: 9_900 * MS }, disks: { n2: 200 }, etcd: { console: { id: A } } },
    "asks n2 | n2 waits for a slow disk. | etcdctl’s request went to n2, which waits for a slow disk.",
  ],
  [{ watch: {}, n2: PAUSED, view: lab("c2") }, "watch on n2 | n2 is paused. | A’s watch is on n2, which is paused."],
  [{ watch: {}, n2: PAUSED, view: lab("c1") }, "watch on n2 | n2 is paused. | A’s watch is on n2, which is paused."],
  [
    { watch: {}, n2: PAUSED, etcd: { console: { id: A } } },
    "watch on n2 | n2 is paused. | etcdctl’s watch is on n2, which is paused.",
  ],
])("a stall, on the client's card and in the headline (%#)", (facts, expected) => {
  const view = viewOf(facts);
  const text = inBoth((language) => [
    ...[waitText(view, waitOf(view, A)!, language)].flatMap(({ where, stall }) => [where, stall]),
    stallNews(view, language),
  ]);
  expect(text).toBe(expected);
});

it.each<[Facts, string]>([
  [{}, ""],
  [{ n2: CRASHED, n3: CRASHED }, ""],
  [{ apart: N2_ALONE }, "The majority, n1 and n3, carries on. "],
  [{ ...NO_LEADER, apart: N2_ALONE }, ""],
  [{ disks: { n1: 2_000 } }, " | Writes wait for a slow disk. | An fsync takes up to 2 s on n1."],
])("the majority and the disks (%#)", (facts, expected) => {
  const view = viewOf(facts);
  const texts = inBoth((language) => [majorityText(view, language), ...Object.values(diskNews(view, language) ?? {})]);
  expect(texts).toBe(expected);
});

it.each([CRASHED, PAUSED])("the majority of five that carries on does not include a member that is %j", (fault) => {
  const voters = ["n1", "n2", "n3", "n4", "n5"];
  const view = viewOf({ apart: `${N2_ALONE} n2-n4 n2-n5` });
  const conf = { ...view.members.get("n1" as ProcessId)?.conf, voters };
  const given: Record<string, object> = { n1: { role: "leader" }, n3: fault };
  const members = byId(...voters.map((id) => memberView(id, { conf, ...given[id] } as never)));
  expect(majorityText({ ...view, members, memberIds: voters } as never, languageOf("en"))).toContain("n1, n4, and n5,");
});
