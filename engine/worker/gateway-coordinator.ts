/**
 * The coordinator for the gateway's page. It owns the WebSocket and drives the clock itself, because a hidden tab gets
 * no animation frames but its workers' timers keep running.
 */
import { type GatewayStatus, type ServerMessage, REPLACED, type ClientMessage } from "../gateway/protocol.ts";
import { Session } from "../gateway/session.ts";
import type { SystemRegistry } from "../scenario/registry.ts";
import { createCoordinator, type Turns } from "./coordinator.ts";
import type { Coordinator, WorldId } from "./protocol.ts";

export interface GatewayCoordinator extends Coordinator {
  /** Connects external clients to this simulation until it is closed. `onStatus` fires on changes and once a second. */
  attach(world: WorldId, url: string, tell: (status: GatewayStatus) => unknown): Promise<void>;
  /** Sets the speed relative to real time. At 0, only the page advances the run. */
  pace(world: WorldId, speed: number): Promise<void>;
}

const TELLS_EVERY_MS = 1_000;
const LARGE_BYTES = 65_536;

export function createGatewayCoordinator(
  registry: SystemRegistry,
  makeWorker: (() => Worker) | null,
): GatewayCoordinator {
  const doors = new Map<WorldId, Door>();
  let inTurn: Turns;
  const usual = createCoordinator(registry, makeWorker, (turns) => (inTurn = turns));
  return {
    ...usual,
    async attach(world, url, tell) {
      // Run members inline, so that worker round trips add no request latency.
      const session = await inTurn(world, async (opened) => {
        opened.wanted = "inline";
        await opened.run.moveHere();
        return new Session(opened.run, () => performance.now());
      });
      session.speed = 0;
      doors.set(world, new Door(url, session, () => inTurn(world, () => session.turn()), tell));
    },
    async pace(world, speed) {
      const door = doors.get(world);
      if (door !== undefined) await inTurn(world, () => (door.session.speed = speed));
    },
    async dispatch(world, command, plot) {
      const dispatched = await usual.dispatch(world, command, plot);
      // The ports must learn of a fault on a slot before they assign that slot again.
      doors.get(world)?.wake();
      return dispatched;
    },
    advance: (world, to, budgetMs) =>
      usual.advance(world, (doors.get(world)?.session.speed ?? 0) > 0 ? 0 : to, budgetMs),
    place: (world, placement) => usual.place(world, doors.has(world) ? "inline" : placement),
    async close(world) {
      doors.get(world)?.close();
      doors.delete(world);
      await usual.close(world);
    },
  };
}

class Door {
  readonly session: Session;
  readonly #socket: WebSocket;
  #lost: "replaced" | "ended" | null = null;
  #isClosed = false;
  #wake = (): void => undefined;

  constructor(
    url: string,
    session: Session,
    turn: () => Promise<readonly ServerMessage[]>,
    tell: (status: GatewayStatus) => unknown,
  ) {
    this.session = session;
    this.#socket = new WebSocket(url);
    this.#socket.onmessage = ({ data }: MessageEvent<string>) => {
      session.say(JSON.parse(data) as readonly ClientMessage[]);
      this.#wake();
    };
    this.#socket.onopen = () => this.#wake();
    this.#socket.onclose = ({ code }) => {
      this.#lost = code === REPLACED ? "replaced" : "ended";
      session.hangUp();
      this.#wake();
    };
    this.#wake = () => {
      this.#wake = () => undefined;
      void this.#keepTurning(turn, tell);
    };
  }

  wake(): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#wake();
  }

  close(): void {
    this.#isClosed = true;
    this.#socket.close();
  }

  async #keepTurning(
    turn: () => Promise<readonly ServerMessage[]>,
    tell: (status: GatewayStatus) => unknown,
  ): Promise<void> {
    let told = "";
    while (!this.#isClosed) {
      this.#send(await turn());
      const { connections, door, inherited } = this.session.status;
      const second = Math.floor(performance.now() / TELLS_EVERY_MS);
      const news = `${connections > 0} ${this.#lost ?? door} ${inherited.join()} ${second}`;
      if (news !== told) tell({ connections, door: this.#lost ?? door, inherited });
      told = news;
      let timer: ReturnType<typeof setTimeout> | undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        timer = setTimeout(resolve, Math.ceil(this.session.restMs));
      });
      clearTimeout(timer);
    }
  }

  /** Large responses are sent one by one, because a batch could exceed the maximum string length. */
  #send(heard: readonly ServerMessage[]): void {
    if (heard.length === 0 || this.#socket.readyState !== WebSocket.OPEN) return;
    const hasLarge = heard.some((one) => one.is === "message" && one.bytes.length > LARGE_BYTES);
    for (const batch of hasLarge ? heard.map((one) => [one]) : [heard]) this.#socket.send(JSON.stringify(batch));
  }
}
