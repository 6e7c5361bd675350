/** What `pg` loads from Node's modules. */
import { unsupported } from "../kernel.ts";

export const deprecate = <F>(f: F): F => f;
export const isDate = (value: unknown): boolean => value instanceof Date;
/** Only certificates are read, and nothing checks them. */
export const readFileSync = (): string => "";

const PARTS =
  /^([\w+]+:)\/\/(?:([^:/?#]*)(?::([^/?#]*))?@)?(\[[^\]]*\]|[^:/?#]*)(?::(\d*))?(\/[^?#]*)?(?:\?([^#]*))?(?:#.*)?$/;

const decode = (text: string): string => decodeURIComponent(text.replaceAll("+", " "));

/** Parses a connection string. The complete class would enlarge every checkpoint. */
export class URL {
  readonly searchParams = new Map<string, string>();

  constructor(text: string) {
    const [, protocol, username = "", password = "", hostname, port = "", pathname = "", query = ""] =
      PARTS.exec(text) ?? unsupported("A connection string that is not a URL");
    Object.assign(this, { protocol, username, password, hostname, port, pathname });
    for (const [, name = "", value = ""] of query.matchAll(/([^&=]+)=?([^&]*)/g))
      this.searchParams.set(decode(name), decode(value));
  }
}
