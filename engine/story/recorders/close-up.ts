/** Records the details of the close-up of two clients: the lock's record, and each client's requests and timer. */
import type { Micros } from "../../base/units.ts";
import type { Parts } from "../../run/fold/parts.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { CloseUp } from "../../systems/contract/close-up.ts";
import type { ClientDetail, Expiry, LockRecord, RecordFields, RecordOwner } from "../../trace/close-up.ts";
import type { CloseUpReplay } from "../lab-replay.ts";
import { ClientTracker } from "./client-tracker.ts";
import { appendIfChanged, type TrackWriter } from "./track-writer.ts";

export class CloseUpRecorder {
  readonly #closeUp: CloseUp;
  readonly #startsAt: Micros;
  readonly #clients: ReadonlyMap<
    ProcessId,
    { readonly tracker: ClientTracker; readonly track: TrackWriter<ClientDetail> }
  >;
  readonly #record: TrackWriter<LockRecord> = [];
  /** The client that has used each identity, and the identity that each client took last. */
  readonly #users = new Map<string, ProcessId>();
  readonly #identities = new Map<ProcessId, string>();
  #isRecordStale = true;

  constructor(closeUp: CloseUp, { clients, callIn }: Parts, startsAt: Micros) {
    this.#closeUp = closeUp;
    this.#startsAt = startsAt;
    this.#clients = new Map(clients.map((id) => [id, { tracker: new ClientTracker(id, closeUp, callIn), track: [] }]));
  }

  add(traced: TraceEvent): void {
    const { process, event } = traced;
    if (process === null) return;
    const client = this.#clients.get(process);
    if (client === undefined) {
      if (this.#closeUp.record?.add(traced)) this.#isRecordStale = true;
      if (event.type === "sent") this.#clients.get(event.to)?.tracker.expect(event);
      return;
    }
    client.tracker.add(traced);
    if (event.type !== "lock-identity" || event.identity === null) return;
    this.#users.set(event.identity, process);
    this.#identities.set(process, event.identity);
    this.#isRecordStale = true;
  }

  sample(at: Micros): void {
    const now = at - this.#startsAt;
    for (const { tracker, track } of this.#clients.values()) {
      const detail = tracker.takeChange();
      if (detail === null) continue;
      appendIfChanged(track, now, { ...detail, clock: { ...detail.clock, at: detail.clock.at - this.#startsAt } });
    }
    const record = this.#isRecordStale ? this.#closeUp.record?.record() : undefined;
    this.#isRecordStale = false;
    if (record === undefined) return;
    const copies = record.copies.map(({ server, fields }) => ({ server, fields: fields && this.#asShown(fields) }));
    appendIfChanged(this.#record, now, { ...record, copies });
  }

  replay(): CloseUpReplay {
    const clients = Object.fromEntries([...this.#clients].map(([id, { track }]) => [id, track]));
    return { clients, ...(this.#record.length > 0 && { record: this.#record }) };
  }

  /** Puts the times on the story's clock, and finds the client behind the holder's name. */
  #asShown(fields: RecordFields): RecordFields {
    const { holder, ttl, timeout } = fields;
    const shift = (expiry: Expiry): Expiry => ({ ...expiry, endsAt: expiry.endsAt - this.#startsAt });
    return {
      ...fields,
      ...(holder && { holder: this.#ownerOf(holder.identity) }),
      ...(ttl && { ttl: shift(ttl) }),
      ...(timeout && { timeout: shift(timeout) }),
    };
  }

  #ownerOf(identity: string): RecordOwner {
    const client = this.#users.get(identity);
    if (client === undefined) return { identity };
    return { identity, client, ...(this.#identities.get(client) !== identity && { isEarlier: true }) };
  }
}
