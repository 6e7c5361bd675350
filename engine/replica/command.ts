/** The payload of a log entry, with a cache of its decoded form. */
import { ByteReader } from "../base/bytes.ts";

/** Entries are immutable and shared by the members in one thread, so each is decoded once. Do not mutate the result. */
export class LogCommand {
  readonly #data: Uint8Array;
  readonly #from: number;
  #reader: ((bytes: Uint8Array) => unknown) | null = null;
  #read: unknown = null;

  /** @param from where the command starts in `data` */
  constructor(data: Uint8Array, from = 0) {
    this.#data = data;
    this.#from = from;
  }

  get bytes(): Uint8Array {
    return new ByteReader(this.#data, this.#from).raw(this.#data.length - this.#from);
  }

  as<T>(reader: (bytes: Uint8Array) => T): T {
    if (this.#reader !== reader) {
      this.#read = reader(this.bytes);
      this.#reader = reader;
    }
    return this.#read as T;
  }
}
