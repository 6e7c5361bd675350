/** Reduces trace events to the cluster's environment: cut links, slow links and disks, and member settings. */
import { byLengthThenCodeUnits } from "../../base/compare.ts";
import { type Micros, MS } from "../../base/units.ts";
import { type LinkEnds, linkKey, type LinkQuality, type ProcessId, type RaftSettings } from "../../bus/command.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import { overDistance, siteLatency } from "../../bus/sites.ts";
import type { EntryId } from "../../raft/types.ts";
import { memberIds, startSettings } from "../../systems/contract/cluster.ts";
import { type Timing, timingOf } from "../../systems/contract/config.ts";
import { sitesOf } from "../../systems/contract/topology.ts";
import { joinsMembers, type LinksView, usualQuality } from "../../trace/links.ts";
import { sidesOf } from "../../trace/quorum.ts";
import { memberNames } from "../../trace/short-names.ts";
import type { TopologyView } from "../../trace/topology.ts";
import type { MemberView, RecoveryView, SlowView } from "../../trace/view.ts";
import type { RunConfig } from "../config.ts";
import type { MemberViews } from "./members.ts";
import type { Notes } from "./notes.ts";
import { NO_RECOVERY, recoveryAfter } from "./recovery.ts";

/** Fields are immutable, so changes are detected by identity. */
export interface ConditionsView {
  readonly cuts: readonly string[];
  readonly network: LinkQuality;
  readonly links: LinksView;
  readonly topology: TopologyView;
  readonly slow: SlowView;
  readonly recovery: RecoveryView;
  readonly settings: RaftSettings;
  readonly timing: Timing;
}

export function startConditions(config: RunConfig): ConditionsView {
  return {
    cuts: [],
    network: config.network,
    links: { ofClients: config.network, own: [] },
    topology: topologyOf(config),
    slow: { disks: [], links: [], syncs: [] },
    recovery: NO_RECOVERY,
    settings: startSettings(config),
    timing: timingOf(config),
  };
}

function topologyOf(config: RunConfig): TopologyView {
  const { topology, lab, clients } = config;
  const given = memberIds(config).map((id, i) => [id, topology?.names[i] ?? ""] as const);
  const names = memberNames(given.filter(([id, name]) => name !== "" && name !== id));
  return { names, sites: sitesOf(topology, lab?.clients.length ?? clients) };
}

export class Conditions {
  view: ConditionsView;
  readonly #config: RunConfig;
  readonly #heartbeat: Micros;
  readonly #logsAside: boolean;
  readonly #members: MemberViews;
  readonly #notes: Notes;
  /** The last entry of each member's latest WAL write. Its fsync begins in the same round, so no checkpoint needs it. */
  readonly #written = new Map<ProcessId, EntryId>();

  /** @param logsAside whether the members go on while they wait for their disks */
  constructor(config: RunConfig, members: MemberViews, notes: Notes, view: ConditionsView, logsAside: boolean) {
    const { tick, heartbeatTicks } = timingOf(config);
    this.view = view;
    this.#config = config;
    this.#heartbeat = tick * heartbeatTicks;
    this.#logsAside = logsAside;
    this.#members = members;
    this.#notes = notes;
  }

  /** Call before the event updates the member's view. */
  addOfMember(traced: TraceEvent, member: MemberView, event: AnyEvent): void {
    if (event.type === "persist-begun" && event.entries !== null) this.#written.set(member.id, event.entries.last);
    if (event.type === "sync-began") this.#onSyncStart(traced, member, event.endsAt);
    else if (this.view.slow.syncs.length > 0) this.#updateSync(traced, member);
    const recovery = recoveryAfter(this.view.recovery, member, event);
    if (recovery !== this.view.recovery) this.view = { ...this.view, recovery: recovery };
  }

  add(traced: TraceEvent, event: AnyEvent): void {
    switch (event.type) {
      case "cut": {
        const cuts = [...new Set([...this.view.cuts, ...event.links.map(linkKey)])];
        this.view = { ...this.view, cuts };
        return this.#noteLinks(traced, "cut", event.links, cuts);
      }
      case "mended": {
        const before = this.view.cuts;
        const healed = new Set(event.links.map(linkKey));
        this.view = { ...this.view, cuts: before.filter((link) => !healed.has(link)) };
        return this.#noteLinks(traced, "mended", event.links, [...healed]);
      }
      case "founded":
        this.view = { ...this.view, recovery: { lost: [], restoreCount: this.view.recovery.restoreCount + 1 } };
        return this.#notes.add(traced, "founded", { machine: event.machine });
      case "network":
        this.view = { ...this.view, network: event.quality };
        this.#setLinks(this.view.links.own.filter((link) => !joinsMembers(link)));
        return this.#notes.add(traced, "network-changed", {});
      case "link":
        return this.#onLinkChange(traced, event.link, event.quality);
      case "disk":
        return this.#onDiskChange(traced, event.quality.fsyncMax);
      case "settings": {
        const { settings } = event;
        const { preVote, checkQuorum, readOnly, broken } = settings;
        this.view = { ...this.view, settings };
        return this.#notes.add(traced, "settings-changed", {
          preVote: String(preVote),
          checkQuorum: String(checkQuorum),
          readOnly,
          broken: broken.join(" "),
        });
      }
      default:
        return this.#notes.addCommandNote(traced);
    }
  }

  /** Notes an fsync that takes longer than a heartbeat interval, because it explains a silent leader. */
  #onSyncStart(traced: TraceEvent, { id, conf }: MemberView, to: Micros): void {
    const written = this.#written.get(id);
    this.#written.delete(id);
    const takes = to - traced.at;
    if (takes <= this.#heartbeat) return;
    const { syncs } = this.view.slow;
    const { from = traced.at, stores: earlier = [] } = syncs.find((sync) => sync.id === id) ?? {};
    const stores = [...earlier.filter(({ at }) => at > traced.at), ...(written ? [{ at: to, ...written }] : [])];
    const isSilent = conf !== null && !this.#logsAside && !this.view.settings.broken.includes("answer-before-fsync");
    this.#setSlow({ syncs: [...syncs.filter((sync) => sync.id !== id), { id, from, to, isSilent, stores }] });
    this.#notes.add(traced, "disk-waits", { ms: inMs(takes) });
  }

  #updateSync({ at, event: { type } }: TraceEvent, { id, fsyncs }: MemberView): void {
    const { syncs } = this.view.slow;
    const sync = syncs.find((one) => one.id === id);
    if (sync === undefined) return;
    // A member does not wait for the fsync of its own snapshot, which it reports just after beginning it.
    if (type === "snapshot-taken" && fsyncs === 1)
      return this.#setSlow({ syncs: syncs.map((one) => (one === sync ? { ...sync, isSilent: false } : one)) });
    const hasEnded =
      type === "synced" ? at >= sync.to : type === "crashed" || type === "panicked" || type === "retired";
    if (hasEnded) this.#setSlow({ syncs: syncs.filter((one) => one !== sync) });
  }

  #onLinkChange(traced: TraceEvent, { from, to }: LinkEnds, given: LinkQuality): void {
    const quality = overDistance(given, siteLatency(this.view.topology.sites, { from, to }));
    const isOther = (link: LinkEnds): boolean => link.from !== from || link.to !== to;
    this.#setLinks([...this.view.links.own.filter(isOther), { from, to, quality }]);
    const isSlow = !this.view.slow.links.every(isOther);
    if (!isSlow && quality.lossPerMillion > usualQuality(this.view, { from, to }).lossPerMillion)
      return this.#notes.add(traced, "link-lossy", { from, to, percent: quality.lossPerMillion / 10_000 });
    this.#notes.add(traced, isSlow ? "link-slow" : "link-changed", { from, to, ms: inMs(quality.latencyMax) });
  }

  #setLinks(own: LinksView["own"]): void {
    this.view = { ...this.view, links: { ...this.view.links, own } };
    const slow = own.filter((link) => link.quality.latencyMax > usualQuality(this.view, link).latencyMax);
    this.#setSlow({ links: slow.map(({ from, to, quality }) => ({ from, to, takes: quality.latencyMax })) });
  }

  #onDiskChange(traced: TraceEvent, takes: Micros): void {
    const id = traced.process as ProcessId;
    const isSlow = takes > this.#config.disk.fsyncMax;
    const others = this.view.slow.disks.filter((other) => other.id !== id);
    // A faster disk also shortens the fsyncs that are running (`Machines.shortenSyncs`).
    const shortened = (end: Micros): Micros => Math.min(end, traced.at + takes);
    const syncs = this.view.slow.syncs.map((sync) =>
      sync.id === id
        ? { ...sync, to: shortened(sync.to), stores: sync.stores.map((one) => ({ ...one, at: shortened(one.at) })) }
        : sync,
    );
    this.#setSlow({ disks: isSlow ? [...others, { id, takes }] : others, syncs });
    this.#notes.add(traced, isSlow ? "disk-slow" : "disk-changed", { ms: inMs(takes) });
  }

  #setSlow(change: Partial<SlowView>): void {
    this.view = { ...this.view, slow: { ...this.view.slow, ...change } };
  }

  /** @param ways the keys of all links that are cut, or of those just restored */
  #noteLinks(traced: TraceEvent, what: "cut" | "mended", links: readonly LinkEnds[], ways: readonly string[]): void {
    const [first] = links;
    if (first === undefined) return;
    const alone = [first.from, first.to].find((id) => this.#isIsolated(id, links, ways));
    if (alone !== undefined && links.length > 1)
      return this.#notes.add({ ...traced, process: alone }, `${what}-off`, {});
    if (what === "mended" && links.length > 2 && this.view.cuts.length === 0)
      return this.#notes.add(traced, "healed", {});
    if (links.length <= 2) return this.#notes.add(traced, what, { from: first.from, to: first.to });
    const members = this.#members
      .all()
      .map(({ id }) => id)
      .sort(byLengthThenCodeUnits);
    const groups = what === "cut" ? sidesOf(members, new Set(this.view.cuts)).map((side) => side.join(" ")) : [];
    // It is not a partition if the members are still connected indirectly, or if only client links were cut.
    if (groups.length < 2) return this.#notes.add(traced, `${what}-many`, { count: links.length });
    this.#notes.add(traced, "partitioned", { count: links.length, groups: groups.join(" | ") });
  }

  /** Whether all `links` touch `id`, and `ways` includes every link between `id` and the members. */
  #isIsolated(id: ProcessId, links: readonly LinkEnds[], ways: readonly string[]): boolean {
    const isWay = (from: ProcessId, to: ProcessId): boolean => ways.includes(linkKey({ from, to }));
    return (
      links.every(({ from, to }) => from === id || to === id) &&
      this.#members.all().every((other) => other.id === id || (isWay(id, other.id) && isWay(other.id, id)))
    );
  }
}

function inMs(span: Micros): number {
  return Math.ceil(span / MS);
}
