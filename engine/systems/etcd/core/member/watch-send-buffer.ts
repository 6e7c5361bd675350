/**
 * The send buffer of one watch stream (etcd's watchStream channel on top of gRPC flow control).
 *
 * Responses go out at once while the window is open. After that up to 128 are buffered (etcd's chanBufLen), and further
 * ones are refused and stay with their watcher. This bounds the memory that a paused or partitioned client can use.
 */
import { watchBytes, WINDOW_BYTES } from "../api/flow.ts";
import type { WatchResponse } from "../api/messages.ts";

const WAITING_MAX = 128;

export interface SendBufferCheckpoint {
  readonly inFlight: number;
  readonly waiting: readonly WatchResponse[];
}

export class WatchSendBuffer {
  readonly #send: (response: WatchResponse) => void;
  /** Bytes sent that the client has not acknowledged with a window update. */
  #inFlight = 0;
  #waiting: WatchResponse[] = [];
  /** Buffer space reserved for responses that have not been passed to `put` yet. */
  #reserved = 0;
  #reservedBytes = 0;

  constructor(send: (response: WatchResponse) => void, saved: SendBufferCheckpoint | null = null) {
    this.#send = send;
    if (saved === null) return;
    this.#inFlight = saved.inFlight;
    this.#waiting = [...saved.waiting];
  }

  get waiting(): number {
    return this.#waiting.length;
  }

  /** Reserves space for a response, which must then be passed to `put`. Returns false if the buffer is full. */
  reserve(response: WatchResponse): boolean {
    const isOpen = this.#waiting.length === 0 && this.#inFlight + this.#reservedBytes < WINDOW_BYTES;
    if (!isOpen && this.#waiting.length + this.#reserved >= WAITING_MAX) return false;
    this.#reserved += 1;
    this.#reservedBytes += watchBytes(response);
    return true;
  }

  /** Queues a response that has reserved space, or a reply to a request, which is never refused. */
  put(response: WatchResponse): void {
    this.#reserved = Math.max(0, this.#reserved - 1);
    this.#reservedBytes = Math.max(0, this.#reservedBytes - watchBytes(response));
    this.#waiting.push(response);
    this.#flush();
  }

  /** Handles a window update. */
  onWindowUpdate(bytes: number): void {
    this.#inFlight = Math.max(0, this.#inFlight - bytes);
    this.#flush();
  }

  checkpoint(): SendBufferCheckpoint {
    return { inFlight: this.#inFlight, waiting: [...this.#waiting] };
  }

  #flush(): void {
    let sent = 0;
    for (const response of this.#waiting) {
      if (this.#inFlight >= WINDOW_BYTES) break;
      this.#inFlight += watchBytes(response);
      sent += 1;
      this.#send(response);
    }
    this.#waiting.splice(0, sent);
  }
}
