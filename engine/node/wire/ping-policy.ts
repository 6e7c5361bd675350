/**
 * gRPC's keepalive enforcement, with etcd's defaults (embed/etcd.go). A client that pings too often while the server has
 * nothing to send is disconnected with GOAWAY `too_many_pings`.
 */

/** etcd's --grpc-keepalive-min-time. */
const INTERVAL_MS_MIN = 5_000;
/** etcd does not permit pings without a stream. gRPC then tolerates one in two hours. */
const IDLE_INTERVAL_MS_MIN = 2 * 3_600_000;
const STRIKES_MAX = 2;

export class PingPolicy {
  #lastPingMs = Number.NEGATIVE_INFINITY;
  #strikes = 0;
  #hasSent = false;

  /** Clients answer data with a ping to measure the connection, so HEADERS and DATA frames clear the count. */
  onFrameSent(): void {
    this.#hasSent = true;
  }

  /** Counts a ping. @returns whether the connection may stay open */
  admits(nowMs: number, hasStreams: boolean): boolean {
    if (this.#hasSent) this.#strikes = 0;
    else if (nowMs - this.#lastPingMs < (hasStreams ? INTERVAL_MS_MIN : IDLE_INTERVAL_MS_MIN)) this.#strikes += 1;
    [this.#lastPingMs, this.#hasSent] = [nowMs, false];
    return this.#strikes <= STRIKES_MAX;
  }
}
