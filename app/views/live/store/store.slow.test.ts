/** The store's headline, rows, suggestions and lanes, checked against real runs of the sandbox. */
import { leaseState } from "./store-model.ts";
import { keyGroups } from "../../stage/store/rows.ts";
import { beforeAll, describe, expect, it } from "vitest";
import { type Command, KEYS_SHOWN, present, type ProcessId, type RunConfig, SECOND } from "../../../../engine/index.ts";
import { Run } from "../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { SUBJECT_SPECS } from "../../../playback/live/subjects.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../../shared/view/mirror.ts";
import { leaderId } from "../../../shared/view/facts.ts";
import { linksOf } from "../../stage/faults.ts";
import { keyCount } from "../panels/etcd/keyspace.ts";
import { changeSpans } from "../../stage/store/axis.ts";
import { revisionAxis } from "./axis.ts";
import { headlineOf } from "../../picture/headline/headline.ts";
import { liveLanes } from "../timeline/live-lanes.ts";
import { STORE_MESSAGES } from "./messages.ts";
import { KEY_ROWS_MAX, keyRows, watchRows } from "./rows.ts";
import { type Suggestion, suggestionsFor } from "./suggestions.ts";

const id = (name: string) => name as ProcessId;

class Sandbox {
  readonly run: Run;
  view: Mirror = EMPTY_MIRROR;

  constructor(seed = SUBJECT_SPECS.etcd.seed, config: Partial<RunConfig> = {}, engine?: number) {
    this.run = new Run(
      { seed, config: { ...SUBJECT_SPECS.etcd.config, ...config }, ...(engine && { engine }) },
      [],
      200,
      ALL_SYSTEMS,
    );
  }

  get etcd() {
    return present(this.view.etcd, "the store");
  }
  get headline() {
    return headlineOf(this.view, languageOf("en"));
  }
  get liveKeys(): string[] {
    return [...this.etcd.keys.values()].flatMap((key) => (key.changes.at(-1)?.type === "put" ? key.id : [])).sort();
  }

  async until(seconds: number): Promise<this> {
    await this.run.advance(seconds * SECOND);
    this.view = applyDelta(this.view, this.run.delta());
    return this;
  }

  do(action: string | Command): this {
    const line = (text: string): Command => ({ type: "console", client: id("c1"), input: { do: "line", text } });
    expect(this.run.command(typeof action === "string" ? line(action) : action)).toBeNull();
    return this;
  }

  accept(kind: Suggestion["kind"], label: string): this {
    const suggestion = suggestionsFor(this.view, STORE_MESSAGES.en.tryNext).find((one) => one.kind === kind);
    expect(suggestion?.label).toBe(label);
    return this.do(present(suggestion, "a suggestion").action);
  }
}

const LASTING = ["/config/log-level", "/config/timeout", "/services/api-1", "/services/api-2"];

beforeAll(() => loadLang("en"));

describe("the example services", () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9])("lose only api-3's keys, within 20 s, with %i members", async (members) => {
    const sandbox = await new Sandbox(1_000 * members + 1, { members }).until(20);
    expect(sandbox.liveKeys).toEqual(LASTING);
    const expired = [...sandbox.etcd.leases.values()].filter(({ state }) => state === "expired");
    expect(expired.map(({ grantedTo }) => grantedTo)).toEqual(["api-3"]);
  });

  it("reach the same trace from a checkpoint, and keep the hash that links have stored", async () => {
    const [straight, resumed] = [await new Sandbox().until(20), await new Sandbox().until(12)];
    resumed.run.seek(9 * SECOND);
    await resumed.until(20);
    expect(resumed.run.hash).toBe(straight.run.hash);
    expect(resumed.etcd).toEqual(straight.etcd);
    const stored = await new Sandbox(undefined, {}, 13).until(20);
    expect(stored.run.hash).toMatchInlineSnapshot(`"3706ca616d2c2255"`);
  });

  it("register again after an isolation, and keep a changed setting after a restart", async () => {
    const sandbox = await new Sandbox().until(5);
    const links = linksOf(id("api-2"), sandbox.view.memberIds);
    await sandbox.do({ type: "cut", links }).accept("history", "Put /config/log-level").until(19);
    expect(sandbox.liveKeys).not.toContain("/services/api-2");
    sandbox.do({ type: "mend", links }).do({ type: "crash", process: id("proxy") });
    await sandbox.do({ type: "restart", process: id("proxy") }).until(45);
    expect(sandbox.liveKeys).toEqual(LASTING);
    expect(sandbox.etcd.keys.get("/config/log-level")?.changes.at(-1)?.value).toBe("debug");
  });
});

describe("the store", () => {
  it("counts a lease's silence from its last keep-alive, although a new leader extends the lease", async () => {
    const sandbox = await new Sandbox().until(10);
    const leader = present(sandbox.view.status.leader, "a leader");
    const { view, etcd } = await sandbox.do({ type: "crash", process: leader }).until(15);
    const lease = [...etcd.leases.values()].find(({ grantedTo }) => grantedTo === "api-3");
    expect(lease).toMatchObject({ by: "leader-change", renewals: 0 });
    expect(leaseState(present(lease, "a lease"), { view, etcd, lang: "en" }).age).toBeGreaterThan(11 * SECOND);
  });

  it("marks the deletion that comes next only while the leader has a quorum", async () => {
    const sandbox = await new Sandbox().until(10);
    const marked = ({ view, etcd } = sandbox) =>
      [...etcd.leases.values()].filter((lease) => leaseState(lease, { view, etcd, lang: "en" }).isNext).length;
    expect(marked()).toBe(1);
    for (const process of sandbox.view.memberIds)
      if (process !== leaderId(sandbox.view)) sandbox.do({ type: "crash", process });
    await sandbox.until(10.2);
    expect(marked()).toBe(0);
  });

  it("announces an expiry, and then reports it with the watcher that was notified", async () => {
    const sandbox = await new Sandbox().until(10);
    expect(sandbox.headline).toEqual({
      title: "api-3’s lease expires in 4\u00a0s.",
      detail: "Unless a keep-alive renews it, etcd will delete its 2 keys in one revision.",
    });
    await sandbox.until(16);
    expect(sandbox.headline).toMatchObject({
      title: "api-3’s lease expired.",
      detail: "etcd deleted /jobs/backup, /services/api-3 in revision 8. Watch events were sent to proxy.",
    });
    const { view, etcd } = sandbox;
    const rows = keyRows(etcd, "");
    const leases = rows.leases.map((lease) => leaseState(lease, { view, etcd, lang: "en" }));
    expect(
      keyGroups(rows.keys, leases, "en", true).map(({ side, keys }) => [
        typeof side === "string" ? side : side.name,
        keys.length,
      ]),
    ).toEqual([
      ["no lease", 2],
      ["api-1", 1],
      ["api-2", 1],
      ["api-3", 2],
    ]);
  });

  it("offers the crash of api-2 only once its key would be lost", async () => {
    const sandbox = await new Sandbox().until(1);
    const crash = () => suggestionsFor(sandbox.view, STORE_MESSAGES.en.tryNext).find(({ kind }) => kind === "client");
    expect(crash()).toMatchObject({ label: "Crash api-2", isEarly: true });
    await sandbox.until(10);
    expect(crash()).not.toHaveProperty("isEarly");
  });

  it("suggests actions that do what their labels say", async () => {
    const sandbox = await new Sandbox().until(10);
    await sandbox.accept("lease", "Renew api-3’s lease").accept("client", "Crash api-2").until(16);
    expect(sandbox.liveKeys).toContain("/jobs/backup");
    expect(sandbox.headline.title).toMatch(/^api-2 crashed\. Its lease expires in \d\u00a0s\.$/);
    await sandbox.until(25);
    await sandbox.accept("history", "Compact to revision 9").accept("client", "Restart api-2").until(26);
    expect(sandbox.etcd.compactRevision).toBe(9);
    await sandbox.accept("lease", "Grant a 10 s lease").until(27);
    await sandbox.accept("lease", "Put a key on your lease").until(28);
    expect(sandbox.headline.title).toBe("etcdctl puts /sessions/me = “online”.");
    await sandbox.accept("watch", "Watch /sessions/").until(40);
    const watch = watchRows(sandbox.etcd, "/sessions/me").rows.at(-1);
    expect(watch?.delivered.map(({ type }) => type)).toEqual(["put", "delete"]);
    expect(watch?.receivedRevision).toBe(sandbox.etcd.revision);
  });

  it("escapes direction overrides, which would reverse the headline", async () => {
    const sandbox = await new Sandbox().until(5);
    await sandbox.do("put '\u202eabc' v").until(6);
    expect(sandbox.headline.title).toBe(String.raw`etcdctl puts \u202eabc = “v”.`);
  });

  it("does not count an event as received while the watcher is paused", async () => {
    const sandbox = await new Sandbox().until(10);
    await sandbox.do({ type: "pause", process: id("proxy") }).until(16);
    expect(watchRows(sandbox.etcd, "proxy").rows).toMatchObject([{ deliveredCount: 4, receivedRevision: 6 }]);
  });

  it("continues a resumed watch in the same row, and says when there is no quorum", async () => {
    const sandbox = await new Sandbox().until(6);
    const process = present(watchRows(sandbox.etcd, "proxy").rows[0], "a watch").member;
    await sandbox.do({ type: "crash", process }).until(24);
    expect(watchRows(sandbox.etcd, "proxy").rows.map(({ delivered }) => delivered.length)).toEqual([4]);
    await sandbox.do({ type: "crash", process: present(leaderId(sandbox.view), "a leader") }).until(25);
    expect(sandbox.headline.title).toBe("n1 and n2 are down. The cluster has no quorum.");
  });

  it("keeps an expired lease on the timeline after its card has gone", async () => {
    const { view, etcd } = await new Sandbox().until(60);
    expect(etcd.leases.size).toBe(2);
    const lanes = liveLanes(view, view.at, languageOf("en"));
    expect(lanes.map(({ name }) => name)).toEqual(["api-1", "api-2", "api-3", "n1–3"]);
    const [lease, expiry] = ["holder", "failure"].map((kind) => lanes[2]?.bands.find((band) => band.kind === kind));
    expect(lease?.fill?.levelAt(lease.from + 5 * SECOND)).toBeCloseTo(0.5, 1);
    expect(expiry?.label).toBe("expired");
  });

  it("ends a client's crash on the timeline when it restarts", async () => {
    const sandbox = await new Sandbox().until(5);
    await sandbox.do({ type: "crash", process: id("api-1") }).until(7);
    const { view } = await sandbox.do({ type: "restart", process: id("api-1") }).until(9);
    const bands = liveLanes(view, view.at, languageOf("en"))[0]?.bands;
    expect(bands?.filter(({ kind }) => kind === "down")).toMatchObject([{ from: 5 * SECOND, to: 7 * SECOND }]);
  });

  it("limits its rows and revisions in a large store, and finds a key that has no row", async () => {
    const sandbox = await new Sandbox().until(5);
    const puts = (n: number) => Array.from({ length: 100 }, (_, i) => `put k/${n}/${i} v`).join("\n");
    for (const n of [0, 1, 2, 3]) sandbox.do(`txn <<'END'\n\n${puts(n)}\n\n\nEND`);
    const { etcd } = await sandbox.until(8);
    const shown = (query: string) => keyRows(etcd, query).keys.map((key) => key.id);
    expect(keyCount(etcd)).toBe(406);
    expect(shown("")).toHaveLength(KEY_ROWS_MAX);
    expect(keyRows(etcd, "").leases).toHaveLength(3);
    expect(shown("")).not.toContain("k/1/77");
    expect(shown("k/1/77")).toEqual(["k/1/77"]);
    const axis = revisionAxis(10_000, 52);
    expect(axis.last - axis.first).toBeLessThan(10);
    expect(
      changeSpans(etcd.keys.get("k/1/77")?.changes ?? [], { axis, revision: 10_000, compactRevision: -1 }),
    ).toMatchObject([{ style: { left: "0%", width: "100%" }, isClipped: true, isCurrent: true }]);
  });

  it("finds keys that the view has evicted, with their history, also after a seek and a compaction", async () => {
    const sandbox = await new Sandbox().until(5);
    const puts = (n: number) => Array.from({ length: 100 }, (_, i) => `put k/${n * 100 + i} v`).join("\n");
    sandbox.do("put k/1 old");
    for (const n of [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]) sandbox.do(`txn <<'END'\n\n${puts(n)}\n\n\nEND`);
    const { etcd } = await sandbox.until(9);
    const found = (query: string) => sandbox.run.search(query).etcd?.tables?.keys?.changed ?? [];
    const values = () => found("k/1")[0]?.changes.map(({ value }) => value);
    expect(etcd.keys.has("k/1")).toBe(false);
    expect(values()).toEqual(["old", "v"]);
    expect(found("k/")).toHaveLength(KEYS_SHOWN);
    const keys = new Map(found("k/1").map((key) => [key.id, key]));
    expect(keyRows({ ...etcd, keys }, "k/1").keys[0]?.id).toBe("k/1");

    await sandbox.do(`compaction ${etcd.revision}`).until(10);
    expect(values()).toEqual(["v"]);
    sandbox.run.seek(8.5 * SECOND);
    expect(values()).toEqual(["old", "v"]);
    await sandbox.do("del k/1").until(11);
    expect(sandbox.etcd.keys.get("k/1")?.changes.map(({ type }) => type)).toEqual(["put", "put", "delete"]);
    expect(found("k/1").map((key) => key.id)).not.toContain("k/1");
  });
});
