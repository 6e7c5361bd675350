/** As much of `URL` as a connection string needs. It is bundled into the libraries, and a program never sees it. */
import { unsupported } from "../kernel.ts";

const PARTS =
  /^([\w+]+:)\/\/(?:([^:/?#]*)(?::([^/?#]*))?@)?(\[.*?\]|[^:/?#]*)(?::(\d*))?(\/[^?#]*)?(?:\?([^#]*))?(?:#.*)?$/;

export class URLSearchParams extends Map<string, string | null> {
  constructor(query = "") {
    super();
    for (const [, name = "", value = ""] of query.replaceAll("+", " ").matchAll(/([^&=]+)=?([^&]*)/g))
      this.set(decodeURIComponent(name), decodeURIComponent(value));
  }

  override get(name: string): string | null {
    return super.get(name) ?? null;
  }
}

export class URL {
  readonly searchParams: URLSearchParams;

  constructor(text: string) {
    const [, protocol, username = "", password = "", hostname, port = "", pathname = "", query] =
      PARTS.exec(text.trim()) ?? unsupported("This form of connection URL");
    Object.assign(this, { protocol, username, password, hostname, port, pathname });
    this.searchParams = new URLSearchParams(query);
  }
}
