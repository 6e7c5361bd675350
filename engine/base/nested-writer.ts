/** A `ByteWriter` for nested, varint-length-prefixed fields whose length is known only after they are written. */
import { ByteWriter } from "./bytes.ts";

export class NestedWriter extends ByteWriter {
  /** Starts a length-prefixed field, which `closeLength` ends. */
  openLength(): number {
    this.u8(0);
    return this.length;
  }

  /** @param start the result of `openLength` */
  closeLength(start: number): void {
    const size = this.lengthFrom(start);
    if (size < 128) {
      this.buffer[start - 1] = size;
      return;
    }
    let more = 0;
    for (let rest = size; rest >= 128; rest = Math.floor(rest / 128)) more += 1;
    this.insertGap(start, more);
    const { buffer } = this;
    let rest = size;
    for (let at = start - 1; at < start - 1 + more; at += 1) {
      buffer[at] = (rest % 128) | 128;
      rest = Math.floor(rest / 128);
    }
    buffer[start - 1 + more] = rest;
  }
}
