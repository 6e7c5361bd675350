/** The payload of a log entry, with a cache of its decoded form. */

/** Entries are immutable and shared by the members in one thread, so each is decoded once. Do not mutate the result. */
export class LogCommand {
  readonly bytes: Uint8Array;
  #reader: ((bytes: Uint8Array) => unknown) | null = null;
  #read: unknown = null;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  as<T>(reader: (bytes: Uint8Array) => T): T {
    if (this.#reader !== reader) {
      this.#read = reader(this.bytes);
      this.#reader = reader;
    }
    return this.#read as T;
  }
}
