/** A tutorial names its author's machines and certificates. This lets the members here stand in for them. */
import type { ProcessId } from "../../../../sim/command.ts";
import type { ConsoleMessage } from "../shell/messages.ts";

/** All terminals share this, so that an address means one member, and each thing is said once. */
export interface ArticleState {
  /** In order of appearance. */
  readonly addresses: readonly (readonly [address: string, member: ProcessId])[];
  readonly hasCertificates: boolean;
}

const ADDRESSES_MAX = 200;
const LOOPBACK = "127.0.0.1:2379";

export class Article {
  state: ArticleState = { addresses: [], hasCertificates: false };
  readonly #known: Readonly<Record<string, ProcessId>>;
  readonly #members: readonly ProcessId[];

  /** @param endpoints the addresses of the members that the run began with */
  constructor(known: Readonly<Record<string, ProcessId>>, endpoints: string) {
    this.#known = known;
    this.#members = endpoints.split(",").flatMap((endpoint) => known[endpoint] ?? []);
  }

  merge({ addresses, hasCertificates }: ArticleState): void {
    const all = [...new Map([...addresses, ...this.state.addresses])];
    this.state = { addresses: all, hasCertificates: hasCertificates || this.state.hasCertificates };
  }

  onCertificates(say: (notice: ConsoleMessage) => void): void {
    if (!this.state.hasCertificates) say({ rule: "certificates", figures: {} });
    if (!this.state.hasCertificates) this.state = { ...this.state, hasCertificates: true };
  }

  /** Undefined for a malformed address, and for a machine of ours that does not exist, such as `n12:2379`. */
  resolve(endpoint: string, say: (notice: ConsoleMessage) => void): ProcessId | undefined {
    const [, scheme, named = endpoint] = /^(https?):\/\/([^/]+)(?:\/.*)?$/.exec(endpoint) ?? [];
    const address = named.toLowerCase().replace(/^(?:localhost|0\.0\.0\.0|\[::1\]|\[127\.0\.0\.1\]):/, "127.0.0.1:");
    const own = Object.hasOwn(this.#known, address) ? this.#known[address] : undefined;
    if (own === undefined && !isForeign(address)) return undefined;
    if (scheme === "https") this.onCertificates(say);
    if (own !== undefined && address !== LOOPBACK) return own;
    const { addresses } = this.state;
    const [, earlier] = addresses.find(([one]) => one === address) ?? [];
    const uses = (id: ProcessId): number => addresses.filter(([, member]) => member === id).length;
    const member = earlier ?? own ?? this.#members.toSorted((a, b) => uses(a) - uses(b))[0];
    if (earlier !== undefined || member === undefined || addresses.length >= ADDRESSES_MAX) return member;
    this.state = { ...this.state, addresses: [...addresses, [address, member]] };
    if (own === undefined) say({ rule: "address-given", figures: { address: named, member } });
    return member;
  }
}

export function isForeign(address: string): boolean {
  const [, host = "", port] = /^(\[[\da-f:]+\]|\w[\w.-]*):(\d{1,5})$/i.exec(address) ?? [];
  const octets = /^[\d.]+$/.test(host) ? host.split(".") : null;
  const isHost = octets
    ? octets.length === 4 && octets.every((one) => one !== "" && Number(one) < 256)
    : !/^n\d+$|\.\./.test(host);
  return isHost && Number(port) > 0 && Number(port) < 65_536;
}
