import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { type EtcdView, type ProcessId, SECOND } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { byId, etcdMirror, leaseView, memberView } from "../../../playback/store/testing.ts";
import * as elections from "./election-news.ts";
import * as stalls from "../../stage/waits/stalls.ts";
import * as clients from "../../stage/store/clients.ts";
import { headlineOf } from "./headline.ts";
import * as queues from "../systems/etcd/queues.ts";
import { describeStack, ScriptedRun } from "../testing.ts";

/** The numbers are the seconds in which these things happen. The headline is read at 30 s. */
interface Facts {
  readonly won?: number | null;
  readonly queued?: number;
  /** A put by the user, a put by a simulated client, and a compaction. */
  readonly typed?: number;
  readonly routine?: number;
  readonly compacted?: number;
  readonly failed?: number;
  readonly refused?: number;
  readonly expires?: number;
  readonly has?: "disk" | "stall" | "fault";
  readonly request?: object;
  readonly watchers?: readonly string[];
  readonly etcd?: Partial<EtcdView>;
  readonly view?: Partial<Mirror>;
}

const USER = "c1" as ProcessId;
const at = <Item>(second: number | undefined, item: Item) =>
  second === undefined ? [] : [{ ...item, at: second * SECOND }];
const note = (what: string, process: string) => ({
  what,
  process,
  means: "news",
  figures: { key: "k".repeat(25), count: 1, value: "v", revision: 7 },
});

function chosenFor({ won, queued, has, refused, expires, watchers = [], ...facts }: Facts): string {
  const election = won === undefined ? null : { title: "Election", detail: "Why", wonAt: won && won * SECOND };
  vi.spyOn(elections, "electionNews").mockReturnValue(election);
  vi.spyOn(stalls, "diskNews").mockReturnValue(has === "disk" ? { title: "Disk", detail: "Slow" } : null);
  vi.spyOn(stalls, "stallNews").mockReturnValue(has === "stall" ? "Stall" : null);
  vi.spyOn(clients, "faultOf").mockReturnValue(has === "fault" ? "paused" : null);
  vi.spyOn(queues, "queueNews").mockReturnValue(at(queued, { title: "Queue", detail: "Waiters" })[0] ?? null);
  const add = {
    id: "1",
    client: USER,
    method: "Cluster/MemberAdd",
    error: "etcdserver: unhealthy cluster",
    ...facts.request,
  };
  const watches = watchers.map((client, i) => ({
    id: String(i),
    client,
    delivered: client === "idle" ? [] : [{ revision: facts.etcd?.revision ?? 7 }],
  }));
  const etcd = {
    revision: 7,
    console: { id: USER },
    requests: byId(...at(refused, add).map((one) => ({ ...one, sentAt: one.at }))),
    leases: byId(
      ...at(expires, {}).map((one) => leaseView("a", "api" as ProcessId, { expiresAt: one.at, keys: ["k"] })),
    ),
    watches: byId(...watches),
    ...facts.etcd,
  };
  const notes = [
    ...at(facts.typed, note("keys-changed", USER)),
    ...at(facts.routine, note("keys-changed", "api")),
    ...at(facts.compacted, note("etcd-compacted", "api")),
  ];
  const scenes = [...at(facts.failed, note("call-told-else", USER)), ...at(0, note("crashed", "n3"))];
  const view = etcdMirror(etcd as never, { at: 30 * SECOND, notes, scenes, ...facts.view } as never);
  const { title, detail } = headlineOf(view, languageOf("en"));
  return `${title} | ${detail}`.replaceAll("\u00a0", " ");
}

const IDLE = /^n1 leads, and no member has a fault\. \| The cluster can lose one voter/;
const PUT = /puts k{23}… = “v”\. \| That is revision 7\.$/;
const crashed = (...ids: string[]) =>
  byId(
    ...[...etcdMirror().members.values()].map(({ id, conf }) =>
      memberView(id, { conf, liveness: ids.includes(id) ? "crashed" : "running" }),
    ),
  );

beforeAll(() => loadLang("en"));
afterEach(() => void vi.restoreAllMocks());

it.each<[Facts, RegExp]>([
  [{}, IDLE],
  [{ view: { etcd: null } }, /^The cluster is electing its first leader/],
  [{ view: { status: { leader: null, since: 0, hasQuorum: false } } }, /^The cluster is electing its first leader/],
  [{ has: "disk", view: { violation: {} as never } }, /^Invariant violated \| Disk$/],
  [{ has: "disk", won: null }, /^Election \| Why$/],
  [{ has: "disk", won: 29, refused: 29 }, /^Disk/],
  [{ has: "stall", failed: 29 }, /^etcdctl is waiting\. \| Stall$/],
  [{ has: "stall", refused: 10 }, /^etcd refuses to add a member\. \| The members must have been connected/],
  [{ refused: 29, view: { members: crashed("n3") } }, /\| Remove n3 first/],
  [{ refused: 29, view: { members: crashed("n2", "n3") } }, /\| Remove n2 and n3 first/],
  [{ refused: 9 }, IDLE],
  [{ refused: 29, request: { error: null } }, IDLE],
  [{ refused: 29, request: { error: "peer URL exists" } }, IDLE],
  [{ refused: 29, request: { method: "Cluster/MemberRemove" } }, IDLE],
  [{ refused: 29, request: { client: "api" } }, IDLE],
  [{ failed: 10, typed: 10 }, /FAILURE/],
  [{ failed: 9 }, IDLE],
  [{ failed: 28, typed: 29 }, PUT],
  [{ failed: 28, won: 29 }, /^Election/],
  [{ won: 27, routine: 29 }, /^Election \| Why$/],
  [{ won: 27, typed: 27, queued: 1 }, /^Election \| Queue$/],
  [{ won: 27, typed: 29 }, PUT],
  [{ won: 26, routine: 29 }, PUT],
  [{ won: 20, typed: 10 }, /^Election/],
  [
    { expires: 35, view: { notes: at(28, { ...note("snapshot-installed", "n3"), figures: { index: 9 } }) as never } },
    /^n3 installs a snapshot up to index 9\. \| The leader had compacted/,
  ],
  [{ queued: 20, expires: 35 }, /^Queue \| Waiters$/],
  [{ queued: 20, typed: 28 }, PUT],
  [{ queued: 20, compacted: 28 }, /^History is compacted/],
  [{ queued: 20, typed: 27 }, /^Queue/],
  [{ queued: 20, routine: 29 }, /^Queue/],
  [{ queued: 29, typed: 29 }, /^Queue/],
  [{ expires: 34.5, routine: 29 }, /^api’s lease expires in 5 s\. \| .* delete its key\.$/],
  [{ expires: 35, typed: 27 }, /^api’s lease expires/],
  [{ expires: 35, typed: 28 }, PUT],
  [{ expires: 35, has: "fault" }, /^api is paused\. Its lease expires in 5 s/],
  [
    { etcd: { leases: byId(leaseView("a", null, { expiresAt: 0 })) } },
    /^A client’s lease has run out\. \| The leader revokes it/,
  ],
  [{ typed: 29, watchers: ["x", "x", "y", "z", "idle"] }, /revision 7\. Watch events were sent to x, y,? and z\.$/],
  [{ typed: 29, watchers: ["w", "x", "y", "z"] }, PUT],
  [{ typed: 29, watchers: ["x"], etcd: { revision: 8 } }, PUT],
])("the store's headline with %j", (facts, expected) => expect(chosenFor(facts)).toMatch(expected));

it.each([
  ["off", "type lock m; at 25; type lease grant 2", "crash", /^t1’s key still blocks the lock m/],
  ["on", "at 25; type lease grant 2", "crash", /Its lease expires in/],
  ["on", "at 25; type lease grant 2", "pause", /is paused\. Its lease expires in/],
])(
  "with services %s and %s, a client's %s replaces the fresh news of an expiry",
  async (services, lines, fault, news) => {
    const scripted = await ScriptedRun.of(`run etcd services=${services}; at 4; ${lines}; at 29`);
    const title = () => headlineOf(scripted.view, languageOf("en")).title;
    expect(title()).toMatch(/lease expired/);
    const lease = [...scripted.view.etcd!.leases.values()].find(({ keys }) => keys.length > 0);
    await scripted.do(`${fault} ${lease!.grantedTo}`);
    expect(title()).toMatch(news);
  },
);

it.each([
  ["auth status", "etcdctl ran “auth status”."],
  ["user add bob:pw", "etcdctl ran “user add bob:pw”."],
  ["role list", "etcdctl ran “role list”."],
  ["lease list", "etcdctl ran “lease list”."],
  ["version", "etcdctl ran “version”."],
  ["member list", "n1 has answered etcdctl’s “member list”."],
  ["compaction 2", "History is compacted to revision 2."],
  ["watch a", "etcdctl puts a = “1”."],
  ["auth enable", "etcdctl’s “auth enable” failed."],
  ["compaction 99", "etcdctl’s “compaction 99” failed."],
  ["ptu a 1", "etcdctl’s “ptu a 1” failed."],
  ["a ) b", "etcdctl’s “a ) b” failed."],
  ["ptu ↵ A=1", "etcdctl ran “A=1”."],
  ["put b 1 ↵ ptu", "etcdctl’s “ptu” failed."],
  ["put b 1; role list", "etcdctl ran “put b 1; role list”."],
  ["# a comment", "etcdctl puts a = “1”."],
])("after a put, the headline tells %s", async (line, title) => {
  const scripted = await ScriptedRun.of("run etcd services=off; at 3; type put a 1; at 3.5");
  await scripted.do(`type ${line}`);
  await scripted.do("at 3.8");
  expect(describeStack(scripted.view, "en")[0]?.split(" |")[0]).toBe(title);
});
