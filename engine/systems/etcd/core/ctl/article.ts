/** A tutorial names its author's machines, certificates and passwords. This lets ours stand in for them. */
import type { ProcessId } from "../../../../bus/command.ts";
import type { ConsoleMessage } from "../shell/messages.ts";

/** All terminals share this, so that an address means one member, and each thing is said once. */
export interface ArticleState {
  /** In order of appearance. */
  readonly addresses: readonly (readonly [address: string, member: ProcessId])[];
  readonly hasCertificates: boolean;
  readonly passwords?: readonly UserPassword[];
}

/** A password that was set at this console. */
interface UserPassword {
  readonly user: string;
  readonly password: string;
  readonly isSupplied: boolean;
  /** If the console has supplied it, the password that the article uses for this user. */
  readonly pasted?: string;
  /** Counts the changes, so that terminals agree on the latest. */
  readonly version: number;
}

const ADDRESSES_MAX = 200;
const PASSWORDS_MAX = 200;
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

  merge({ addresses, hasCertificates, passwords = [] }: ArticleState): void {
    const all = [...new Map([...addresses, ...this.state.addresses])];
    this.state = { ...this.state, addresses: all, hasCertificates: hasCertificates || this.state.hasCertificates };
    for (const one of passwords) if (one.version > (this.#entryOf(one.user)?.version ?? 0)) this.#keep(one);
  }

  passwordOf(user: string): string | null {
    return this.#entryOf(user)?.password ?? null;
  }

  onPassword(user: string, password: string, isSupplied: boolean): void {
    this.#keep({ user, password, isSupplied, version: (this.#entryOf(user)?.version ?? 0) + 1 });
  }

  /**
   * An article hides a password at its prompt, and shows it in a later command. So the first one that it shows for a
   * user stands for the password that the console has supplied.
   */
  loginPassword(user: string, pasted: string, say: (notice: ConsoleMessage) => void): string {
    const entry = this.#entryOf(user);
    if (entry?.isSupplied !== true || pasted === entry.password || (entry.pasted ?? pasted) !== pasted) return pasted;
    if (entry.pasted === undefined) this.#keep({ ...entry, pasted, version: entry.version + 1 });
    say({ rule: "password-replaced", figures: { user } });
    return entry.password;
  }

  #entryOf(user: string): UserPassword | undefined {
    return this.state.passwords?.find((one) => one.user === user);
  }

  #keep(entry: UserPassword): void {
    const others = this.state.passwords?.filter(({ user }) => user !== entry.user) ?? [];
    this.state = { ...this.state, passwords: [...others, entry].slice(-PASSWORDS_MAX) };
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
