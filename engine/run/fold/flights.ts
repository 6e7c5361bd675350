/** Tracks messages in flight. Each is stored as its trace event and labelled only if a frame shows it. */
import { SequentialMap } from "../../base/sequential-map.ts";
import type { Micros } from "../../base/units.ts";
import type { Message } from "../../raft/types.ts";
import type { ServiceMessage } from "../../replica/replica.ts";
import type { MessageId, ProcessId } from "../../bus/command.ts";
import type { LossReason, TraceEvent, SimulatorEvent } from "../../bus/events.ts";
import type { DescribeData } from "../../systems/contract/describe.ts";
import type { Flight } from "../../trace/view.ts";
import { describeMessage, describeSegment } from "./describe.ts";

type Sent = SimulatorEvent & { readonly type: "sent" };

export interface FlightState {
  readonly from: ProcessId;
  readonly sentAt: Micros;
  readonly heldAt: Micros | null;
  /** The `sent` event, with `arrivesAt` and `lost` kept up to date. */
  readonly event: Sent;
}

/** `known`: the page has received this message. `changed`: it has changed since the last delta. */
type TrackedFlight = FlightState & { known: boolean; changed: boolean };

/** How long a message dropped in flight stays visible. */
const LOST_LINGERS: Micros = 10_000;
/** Above this many messages, lost ones are pruned without waiting for the next delta. */
const PRUNED_ABOVE = 10_000;

export class Flights {
  readonly #inFlight = new SequentialMap<TrackedFlight>();
  #landed: MessageId[] = [];

  readonly #describeData: DescribeData;

  constructor(describeData: DescribeData, travelling: readonly FlightState[] = []) {
    this.#describeData = describeData;
    for (const flight of travelling) {
      this.#inFlight.add(flight.event.message, { ...flight, known: true, changed: false });
    }
  }

  onSend({ process, at }: TraceEvent, event: Sent): void {
    const from = process as ProcessId;
    const heldAt = event.arrivesAt === null ? at : null;
    this.#inFlight.add(event.message, { from, sentAt: at, heldAt, event, known: false, changed: true });
    if (event.lost !== null && this.#inFlight.size > PRUNED_ABOVE) this.#prune(at);
  }

  get(id: MessageId): FlightState | undefined {
    return this.#inFlight.get(id);
  }

  land(id: MessageId): FlightState | undefined {
    const flight = this.#inFlight.take(id);
    if (flight?.known === true) this.#landed.push(id);
    return flight;
  }

  onLoss(at: Micros, id: MessageId, why: LossReason): void {
    const flight = this.#inFlight.get(id);
    if (flight === undefined) return;
    const { sentAt, event } = flight;
    const { arrivesAt } = event;
    // A message lost on arrival has finished its trip. One dropped in flight is shown as lost where it was.
    if (why === "receiver-down" || why === "closed" || arrivesAt === null || arrivesAt <= at) return void this.land(id);
    const gone = { ...event, lost: why, arrivesAt: sentAt + 2 * (at - sentAt) + LOST_LINGERS };
    this.#change(flight, { heldAt: null, event: gone });
  }

  /** Freezes a message in place until it is released. */
  onHold(at: Micros, id: MessageId): void {
    const flight = this.#inFlight.get(id);
    if (flight !== undefined) this.#change(flight, { heldAt: at });
  }

  /** Backdates `sentAt` so that the message continues from where it stopped. */
  onRelease(at: Micros, id: MessageId, arrivesAt: Micros): void {
    const flight = this.#inFlight.get(id);
    if (flight === undefined) return;
    const { sentAt, heldAt, event } = flight;
    const way = event.arrivesAt === null ? 0 : ((heldAt ?? at) - sentAt) / (event.arrivesAt - sentAt);
    const gone = way >= 1 ? 0 : Math.floor((way / (1 - way)) * (arrivesAt - at));
    this.#change(flight, { sentAt: at - gone, heldAt: null, event: { ...event, arrivesAt } });
  }

  all(at: Micros): Flight[] {
    this.#prune(at);
    return this.#inFlight.values().map((flight) => this.#describe(flight));
  }

  /** Returns the messages that changed or landed since the last call. */
  takeChanges(at: Micros): { readonly flights: Flight[]; readonly landed: MessageId[] } {
    this.#prune(at);
    const flights: Flight[] = [];
    for (const flight of this.#inFlight.values()) {
      if (!flight.changed) continue;
      flight.known = true;
      flight.changed = false;
      flights.push(this.#describe(flight));
    }
    const landed = this.#landed;
    this.#landed = [];
    return { flights, landed };
  }

  state(): readonly FlightState[] {
    return this.#inFlight.values().map(({ from, sentAt, heldAt, event }) => ({ from, sentAt, heldAt, event }));
  }

  #describe({ from, sentAt, heldAt, event }: FlightState): Flight {
    const { message: id, to, arrivesAt, lost, copyOf, body, segment } = event;
    const described =
      segment === null
        ? describeMessage(body as Message | ServiceMessage, this.#describeData)
        : describeSegment(segment, this.#describeData);
    return { id, from, to, sentAt, arrivesAt, heldAt, lost, copyOf, ...described };
  }

  #change(flight: TrackedFlight, change: Partial<FlightState>): void {
    this.#inFlight.replace(flight.event.message, { ...flight, ...change, changed: true });
  }

  /** A lost message is drawn until half way. */
  #prune(at: Micros): void {
    for (const { sentAt, event } of this.#inFlight.values()) {
      const { message, lost, arrivesAt } = event;
      if (lost !== null && arrivesAt !== null && at >= (sentAt + arrivesAt) / 2) this.land(message);
    }
  }
}
