/**
 * The links between processes: their latency, loss and partitions.
 *
 * A link is one direction. Each has its own RNG, so traffic on one link never changes the random draws of another.
 * Datagrams keep their order unless the link reorders them, and cutting a link drops those in flight. Connections use
 * the same links with TCP's guarantees: while both ends are up, no data is lost or reordered, and a cut delays it.
 */
import { type Rng, rngFor, rngFromState, type RngState } from "../base/rng.ts";
import { type Micros, MS } from "../base/units.ts";
import { type LinkEnds, linkKey, type LinkQuality, type ProcessId } from "./command.ts";
import { type Site, siteLatency } from "./sites.ts";

/** TCP's retransmission timeout (RFC 6298's lower bound is 1 s; Linux uses 200 ms). */
export const RETRANSMIT_AFTER: Micros = 200 * MS;

export class NetworkLink {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly rng: Rng;
  /** The latency between the two ends' sites, which no quality can shorten. */
  readonly #least: Micros;
  quality: LinkQuality;
  cut = false;
  /** The latest scheduled arrival. In-order messages arrive after it. */
  lastArrival: Micros = 0;

  constructor({ from, to }: LinkEnds, quality: LinkQuality, rng: Rng, sites: readonly Site[]) {
    this.from = from;
    this.to = to;
    this.quality = quality;
    this.rng = rng;
    this.#least = siteLatency(sites, { from, to });
  }

  latency(): Micros {
    return Math.max(this.#least, this.rng.between(this.quality.latencyMin, this.quality.latencyMax));
  }

  /** When a datagram sent now arrives. */
  arrival(now: Micros): Micros {
    const at = now + this.latency();
    if (this.rng.withProbability(this.quality.reorderPerMillion)) return at;
    this.lastArrival = at > this.lastArrival ? at : this.lastArrival + 1;
    return this.lastArrival;
  }
}

export type LinkCondition = Readonly<Pick<NetworkLink, "from" | "to" | "quality" | "cut">>;

export interface NetworkLinkState {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly quality: LinkQuality;
  readonly cut: boolean;
  readonly lastArrival: Micros;
  readonly rng: RngState;
}

export interface NetworkState {
  readonly links: readonly NetworkLinkState[];
  readonly quality: LinkQuality;
}

export interface NetworkConfig {
  readonly seed: number;
  readonly network: LinkQuality;
  readonly sites?: readonly Site[];
}

export class Network {
  readonly sites: readonly Site[];
  readonly #seed: number;
  readonly #links = new Map<string, NetworkLink>();
  readonly #members: readonly ProcessId[];
  /** Quality for links that have not been created yet: those of clients, and those between members. */
  readonly #clientLinkQuality: LinkQuality;
  #memberLinkQuality: LinkQuality;

  constructor(
    { seed, network: quality, sites = [] }: NetworkConfig,
    members: readonly ProcessId[],
    state: NetworkState | null,
  ) {
    this.sites = sites;
    this.#seed = seed;
    this.#members = members;
    this.#clientLinkQuality = quality;
    this.#memberLinkQuality = state?.quality ?? quality;
    for (const link of state?.links ?? []) {
      const made = new NetworkLink(link, link.quality, rngFromState(link.rng), sites);
      made.cut = link.cut;
      made.lastArrival = link.lastArrival;
      this.#links.set(linkKey(link), made);
    }
  }

  link(from: ProcessId, to: ProcessId): NetworkLink {
    const key = `${from}>${to}`;
    const known = this.#links.get(key);
    if (known !== undefined) return known;
    const quality = this.#joinsMembers({ from, to }) ? this.#memberLinkQuality : this.#clientLinkQuality;
    const made = new NetworkLink({ from, to }, quality, rngFor(this.#seed, `link/${key}`), this.sites);
    this.#links.set(key, made);
    return made;
  }

  /** Does not create the link, because a rejected command must not change any state. */
  isCut(ends: LinkEnds): boolean {
    return this.#links.get(linkKey(ends))?.cut ?? false;
  }

  setBetweenMembers(quality: LinkQuality): void {
    this.#memberLinkQuality = quality;
    for (const link of this.all()) if (this.#joinsMembers(link)) link.quality = quality;
  }

  #joinsMembers({ from, to }: LinkEnds): boolean {
    return this.#members.includes(from) && this.#members.includes(to);
  }

  all(): IterableIterator<NetworkLink> {
    return this.#links.values();
  }

  state(): NetworkState {
    return {
      quality: this.#memberLinkQuality,
      links: [...this.#links.values()].map((link) => ({
        from: link.from,
        to: link.to,
        quality: link.quality,
        cut: link.cut,
        lastArrival: link.lastArrival,
        rng: link.rng.state(),
      })),
    };
  }
}
