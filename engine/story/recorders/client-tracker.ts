/** Follows one lock client through the trace: its latest requests, the responses that have reached it, and its timer. */
import type { Parts } from "../../run/fold/parts.ts";
import { ProcessClock } from "../../bus/clock.ts";
import type { MessageId, ProcessId } from "../../bus/command.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import { type CloseUp, rateOf, type ShortRequest, type TimerReader } from "../../systems/contract/close-up.ts";
import type { ClientDetail, Exchange, RequestResult } from "../../trace/close-up.ts";
import { RESOURCE } from "../../labs/config.ts";

type Sent = Extract<AnyEvent, { readonly type: "sent" }>;

interface Call extends ShortRequest {
  /** Its connection and number, which its response has too. */
  readonly key: string;
  results: readonly RequestResult[] | null;
}

const EXCHANGES_SHOWN = 2;

export class ClientTracker {
  readonly #id: ProcessId;
  readonly #closeUp: CloseUp;
  readonly #callIn: Parts["callIn"];
  readonly #clock = ProcessClock.started(0, 0);
  /** The calls of each exchange. */
  #exchanges: readonly (readonly Call[])[] = [];
  readonly #inFlight = new Map<MessageId, { readonly call: Call; readonly response: unknown }>();
  #timer: TimerReader | undefined;
  #isChanged = true;

  constructor(id: ProcessId, closeUp: CloseUp, callIn: Parts["callIn"]) {
    this.#id = id;
    this.#closeUp = closeUp;
    this.#callIn = callIn;
  }

  /** Takes one of the client's own events. */
  add({ event, at }: TraceEvent): void {
    this.#isChanged = true;
    if (event.type === "sent") this.#onRequest(event);
    else if (event.type === "delivered") this.#onDelivery(event.message);
    else if (event.type === "clock") this.#clock.drift(at, event.driftPpm);
    else if (event.type === "booted") this.#timer = this.#closeUp.timerOf?.(this.#id);
    else if (event.type === "crashed" || event.type === "panicked") {
      this.#exchanges = [];
      this.#timer = undefined;
    } else this.#timer?.add(event, this.#clock.mono(at));
  }

  /** Takes a message that a server has sent to the client, and that may never arrive. */
  expect({ message, segment }: Sent): void {
    if (segment?.part !== "data") return;
    const key = this.#keyOf(segment.connection, segment.data);
    const call = this.#exchanges.flat().find((one) => one.key === key && one.results === null);
    if (call !== undefined) this.#inFlight.set(message, { call, response: segment.data });
  }

  /** @returns null if the client has had no event since the last call */
  takeChange(): ClientDetail | null {
    if (!this.#isChanged) return null;
    this.#isChanged = false;
    const clock = this.#clock.state();
    return {
      exchanges: this.#exchanges.map(exchangeOf),
      timer: this.#timer?.timer ?? null,
      clock: { at: clock.baseAt, reading: clock.baseMono, rate: rateOf(clock) },
    };
  }

  #onRequest({ to, segment, copyOf }: Sent): void {
    if (segment?.part !== "data" || copyOf !== null || to === RESOURCE) return;
    const last = this.#exchanges.at(-1);
    const request = this.#closeUp.requestIn(segment.data, last?.at(-1)?.text);
    if (request === null) return;
    const call = { ...request, key: this.#keyOf(segment.connection, segment.data), results: null };
    const isJoined = request.joinsPrevious === true && last !== undefined;
    const next = isJoined ? [...last, call] : [call];
    const earlier = isJoined ? this.#exchanges.slice(0, -1) : this.#exchanges;
    // A client that polls or renews shows only its last request. An older one would seem to have come just before it.
    const isRepeat = kindOf(earlier.at(-1)) === kindOf(next);
    this.#exchanges = [...(isRepeat ? [] : earlier), next].slice(-EXCHANGES_SHOWN);
  }

  #onDelivery(message: MessageId): void {
    const arrived = this.#inFlight.get(message);
    if (arrived === undefined) return;
    this.#inFlight.delete(message);
    const { call, response } = arrived;
    call.results = call.resultsIn(response);
    this.#timer?.receive(response, call.text);
  }

  #keyOf(connection: string, data: unknown): string {
    return `${connection} ${this.#callIn(data).number}`;
  }
}

const kindOf = (calls: readonly Call[] | undefined): string | undefined => calls?.[0]?.text.replaceAll(/\d/g, "");

function exchangeOf(calls: readonly Call[]): Exchange {
  return {
    request: calls.map(({ text, alone = text }) => (calls.length === 1 ? alone : text)).join("; "),
    results: calls.flatMap(({ results }) => results ?? []),
    isAnswered: calls.every(({ results }) => results !== null),
  };
}
