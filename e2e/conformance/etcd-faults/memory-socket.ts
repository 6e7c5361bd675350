/** An in-process socket pair. The kernel is not involved, so a caller can detect when all data has been handled. */
import { Duplex } from "node:stream";

/** Implements the `net.Socket` methods that the gateway and Node's HTTP modules use. */
export class MemorySocket extends Duplex {
  #peer: MemorySocket = this;
  readonly #onActivity: () => void;

  /** @param onActivity called for every write and close at either end */
  static pair(onActivity: () => void): readonly [MemorySocket, MemorySocket] {
    const [a, b] = [new MemorySocket(onActivity), new MemorySocket(onActivity)];
    [a.#peer, b.#peer] = [b, a];
    return [a, b];
  }

  private constructor(onActivity: () => void) {
    super({ allowHalfOpen: false });
    this.#onActivity = onActivity;
    this.on("error", () => undefined);
  }

  setTimeout(): this {
    return this;
  }

  destroySoon(): void {
    this.end(() => this.destroy());
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.#deliver(chunk);
    done();
  }

  override _final(done: () => void): void {
    this.#deliver(null);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.writableFinished) this.#deliver(null);
    done(error);
  }

  /** Delivers asynchronously, because a real socket never calls its reader from within a write. */
  #deliver(chunk: Buffer | null): void {
    this.#onActivity();
    process.nextTick(() => this.#peer.push(chunk));
  }
}
