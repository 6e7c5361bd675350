/**
 * What the cluster knows of an expiry without knowing that a key is a lock: whose lease it was, which keys went with it,
 * and who wrote next.
 */

/** The expiries that no write has followed yet. */
export type Vacated<Client> = readonly { readonly owner: Client | null; readonly keys: readonly string[] }[];

const VACATED_MAX = 16;

export class Expiries<Client> {
  vacated: Vacated<Client>;

  constructor(vacated: Vacated<Client> = []) {
    this.vacated = vacated;
  }

  onExpiry(owner: Client | null, keys: readonly string[]): void {
    if (keys.length > 0) this.vacated = [...this.vacated, { owner, keys }].slice(-VACATED_MAX);
  }

  /**
   * @param isRival whether the client competes with the others, so that any write of its own means that it went ahead
   * @returns the key and the owner of the expired lease, if this is the first write after an expiry
   */
  onWrite(client: Client, keys: readonly string[], isRival: boolean): { key: string; after: Client | null } | null {
    for (const one of this.vacated) {
      const key =
        keys.find((written) => one.keys.includes(written)) ?? (isRival && client !== one.owner ? keys[0] : undefined);
      if (key === undefined) continue;
      this.vacated = this.vacated.filter((other) => other !== one);
      return { key, after: one.owner };
    }
    return null;
  }
}

const KEYS_NAMED = 3;

/** The first few keys as text, and how many there are. */
export function keyFigures(keys: readonly string[]): { readonly keys: string; readonly count: number } {
  return {
    keys: [...keys.slice(0, KEYS_NAMED), ...(keys.length > KEYS_NAMED ? ["…"] : [])].join(", "),
    count: keys.length,
  };
}
