import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { type EntryView, type LabView, type LeaseView, type ProcessId, SECOND } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import {
  byId,
  entryView,
  etcdMirror,
  keyView,
  labClientView,
  labView,
  leaseView,
} from "../../../playback/store/testing.ts";
import * as elections from "./election-news.ts";
import * as stalls from "../../stage/waits/stalls.ts";
import { headlineOf } from "./headline.ts";

interface Facts {
  /** The second in which the election was won. Null while it lasts. */
  readonly won?: number | null;
  readonly disk?: true;
  readonly stall?: string;
  readonly majority?: string;
  readonly lease?: Partial<LeaseView>;
  readonly entry?: Partial<EntryView>;
  readonly lab?: Partial<LabView>;
}

const A = "c1" as ProcessId;
const HOLD = { client: A, identity: "job/a", token: null, from: 7 * SECOND, to: null, event: 0 };
const HOLDER = labClientView("c1", { believes: true, standing: "holder" });
const EXPIRED: Facts = { lease: { expiresAt: 10 * SECOND } };
const REVOKE = { action: "revoke", lease: "a", stage: "proposed" } as const;
const HELD = /^A holds the lock \| B is waiting\.$/;
const DAMAGED = { resource: { writes: [{ client: A, fate: "stale", at: 0 }] } } as unknown as Partial<LabView>;
const UNNOTICED = /^A’s lease has expired\. B must wait for Raft\. \| The leader looks for expired leases/;

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));
afterEach(() => void vi.restoreAllMocks());

it.each<[Facts, RegExp]>([
  [{}, HELD],
  [{ lease: { expiresAt: 11 * SECOND } }, HELD],
  [{ stall: "Stall." }, /^A holds the lock \| Stall\.$/],
  [{ majority: "Majority. " }, /^A holds the lock \| Majority\.$/],
  [{ disk: true }, /^Disk\. \| Slow\.$/],
  [{ disk: true, won: 9 }, /^Disk\./],
  [{ disk: true, won: null, stall: "Stall." }, /^Election\. A still holds the lock\. \| Why\.$/],
  [{ won: 7, majority: "Majority. ", stall: "Stall." }, /^Election\. A still holds the lock\. \| Majority\. Stall\.$/],
  [{ won: 7, lab: { clients: [labClientView("c1", { standing: "releasing" })] } }, /^Election\. A’s key still blocks/],
  [{ won: 7, lab: { clients: [labClientView("c1")] } }, /^Election\. A’s orphaned key blocks the lock\. \| Why\.$/],
  [{ won: 6.5 }, HELD],
  [{ won: 9, lab: { held: [{ ...HOLD, to: 8 * SECOND }] } }, /^Election\. \|/],
  [{ won: 6 }, HELD],
  [EXPIRED, UNNOTICED],
  [{ lease: { state: "expiring" }, lab: { clients: [HOLDER] } }, /^A’s lease has expired\. \|/],
  [{ ...EXPIRED, lab: { lock: "job/a", held: [{ ...HOLD, identity: "a" }] } }, UNNOTICED],
  [{ ...EXPIRED, lab: { clients: [] } }, /^A key of unknown origin holds the lock/],
  [{ ...EXPIRED, lab: { held: [{ ...HOLD, identity: "gone" }] } }, HELD],
  [{ lab: DAMAGED }, /^A’s stale write lost an update \| A holds the lock\.$/],
  [{ lab: DAMAGED, stall: "Stall." }, /^A’s stale write lost an update \| A holds the lock\.$/],
  [{ lab: DAMAGED, disk: true }, /^A’s stale write lost an update \| Disk\.$/],
  [{ lab: { ...DAMAGED, held: [], clients: [] }, disk: true }, /lost an update \| The clients’ work is over\.$/],
  [{ ...EXPIRED, entry: REVOKE }, /\| The leader proposed its revocation as entry 8\. A’s key stays/],
  [{ ...EXPIRED, entry: { ...REVOKE, stage: "stored" } }, /as entry 8/],
  [{ ...EXPIRED, entry: { ...REVOKE, stage: "lost" } }, UNNOTICED],
  [{ ...EXPIRED, entry: { ...REVOKE, lease: "b" } }, UNNOTICED],
  [{ ...EXPIRED, entry: { ...REVOKE, action: "put" } }, UNNOTICED],
])("a lock's headline at 10 s, with %j", ({ won, disk, stall = null, majority = "", lease, entry, lab }, expected) => {
  const election = won === undefined ? null : { title: "Election.", detail: "Why.", wonAt: won && won * SECOND };
  vi.spyOn(elections, "electionNews").mockReturnValue(election);
  vi.spyOn(stalls, "diskNews").mockReturnValue(disk ? { title: "Disk.", detail: "Slow." } : null);
  vi.spyOn(stalls, "stallNews").mockReturnValue(stall);
  vi.spyOn(stalls, "majorityText").mockReturnValue(majority);
  const view = etcdMirror(
    {
      keys: byId(keyView("job/a", { lease: "a" })),
      leases: byId(leaseView("a", A, lease)),
      entries: byId(entryView(8, entry)),
    },
    { at: 10 * SECOND, lab: labView({ held: [HOLD], clients: [labClientView("c2"), HOLDER], ...lab }) },
  );
  const shown = (lang: "en" | "zh-CN"): string => {
    const { title, detail } = headlineOf(view, languageOf(lang));
    return `${title} | ${detail}`;
  };
  expect(shown("en")).toMatch(expected);
  expect(shown("zh-CN")).not.toMatch(/undefined|^ \| $/);
});
