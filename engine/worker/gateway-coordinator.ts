/**
 * The coordinator for the gateway's page. It owns the WebSocket and drives the clock itself, because a hidden tab gets
 * no animation frames but its workers' timers keep running.
 */
import { type GatewayInput, type GatewayOutput, type GatewayStatus, REPLACED } from "../gateway/protocol.ts";
import { GatewaySession } from "../gateway/session.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { createCoordinator, type Enqueue } from "./coordinator.ts";
import type { Coordinator, RunId } from "./protocol.ts";

export interface GatewayCoordinator extends Coordinator {
  /** Connects external clients to this simulation until it is closed. `onStatus` fires on changes and once a second. */
  attach(runId: RunId, url: string, onStatus: (status: GatewayStatus) => unknown): Promise<void>;
  /** Sets the speed relative to real time. At 0, only the page advances the run. */
  pace(runId: RunId, speed: number): Promise<void>;
}

const STATUS_INTERVAL_MS = 1_000;
const LARGE_BYTES = 65_536;

export function createGatewayCoordinator(
  registry: SystemRegistry,
  makeWorker: (() => Worker) | null,
): GatewayCoordinator {
  const sockets = new Map<RunId, GatewaySocket>();
  let enqueue: Enqueue;
  const base = createCoordinator(registry, makeWorker, (turns) => (enqueue = turns));
  return {
    ...base,
    async attach(runId, url, onStatus) {
      // Run members inline, so that worker round trips add no request latency.
      const session = await enqueue(runId, async (opened) => {
        opened.wanted = "inline";
        await opened.run.moveHere();
        return new GatewaySession(opened.run, () => performance.now());
      });
      session.speed = 0;
      sockets.set(runId, new GatewaySocket(url, session, () => enqueue(runId, () => session.turn()), onStatus));
    },
    async pace(runId, speed) {
      const socket = sockets.get(runId);
      if (socket !== undefined) await enqueue(runId, () => (socket.session.speed = speed));
    },
    async dispatch(runId, command, plot) {
      const dispatched = await base.dispatch(runId, command, plot);
      // The ports must learn of a fault on a slot before they assign that slot again.
      sockets.get(runId)?.wake();
      return dispatched;
    },
    advance: (runId, to, budgetMs) =>
      base.advance(runId, (sockets.get(runId)?.session.speed ?? 0) > 0 ? 0 : to, budgetMs),
    place: (runId, placement) => base.place(runId, sockets.has(runId) ? "inline" : placement),
    async close(runId) {
      sockets.get(runId)?.close();
      sockets.delete(runId);
      await base.close(runId);
    },
  };
}

class GatewaySocket {
  readonly session: GatewaySession;
  readonly #socket: WebSocket;
  #lost: "replaced" | "ended" | null = null;
  #isClosed = false;
  #wake = (): void => undefined;

  constructor(
    url: string,
    session: GatewaySession,
    turn: () => Promise<readonly GatewayOutput[]>,
    onStatus: (status: GatewayStatus) => unknown,
  ) {
    this.session = session;
    this.#socket = new WebSocket(url);
    this.#socket.onmessage = ({ data }: MessageEvent<string>) => {
      session.receive(JSON.parse(data) as readonly GatewayInput[]);
      this.#wake();
    };
    this.#socket.onopen = () => this.#wake();
    this.#socket.onclose = ({ code }) => {
      this.#lost = code === REPLACED ? "replaced" : "ended";
      session.disconnectAll();
      this.#wake();
    };
    this.#wake = () => {
      this.#wake = () => undefined;
      void this.#runLoop(turn, onStatus);
    };
  }

  wake(): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#wake();
  }

  close(): void {
    this.#isClosed = true;
    this.#socket.close();
  }

  async #runLoop(
    turn: () => Promise<readonly GatewayOutput[]>,
    onStatus: (status: GatewayStatus) => unknown,
  ): Promise<void> {
    // A message yields to the socket without a timer's delay, which browsers raise to 4 ms in a loop.
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => this.#wake();
    let lastStatusKey = "";
    let unsent: readonly GatewayOutput[] = [];
    while (!this.#isClosed) {
      unsent = unsent.concat(await turn());
      const { idleMs } = this.session;
      // Each WebSocket message wakes three processes, so an acknowledgement waits for a response that is about to follow.
      if (idleMs > 0 || unsent.some(({ is }) => is !== "taken")) {
        this.#send(unsent);
        unsent = [];
      }
      const { connections, state, inherited, isBusy } = this.session.status;
      const second = Math.floor(performance.now() / STATUS_INTERVAL_MS);
      const statusKey = `${connections > 0} ${this.#lost ?? state} ${inherited.join()} ${isBusy} ${second}`;
      if (statusKey !== lastStatusKey) onStatus({ connections, state: this.#lost ?? state, inherited, isBusy });
      lastStatusKey = statusKey;
      let timer: ReturnType<typeof setTimeout> | undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        if (idleMs === 0) port2.postMessage(null);
        else timer = setTimeout(resolve, Math.ceil(idleMs));
      });
      clearTimeout(timer);
    }
    port1.close();
  }

  /** Large responses are sent one by one, because a batch could exceed the maximum string length. */
  #send(messages: readonly GatewayOutput[]): void {
    if (messages.length === 0 || this.#socket.readyState !== WebSocket.OPEN) return;
    const hasLarge = messages.some((one) => one.is === "message" && one.bytes.length > LARGE_BYTES);
    for (const batch of hasLarge ? messages.map((one) => [one]) : [messages]) this.#socket.send(JSON.stringify(batch));
  }
}
