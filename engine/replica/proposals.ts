/**
 * Batches a service's proposals. Each gets a ticket, stored in its envelope, by which the member recognizes it when it
 * is applied.
 */
import { ByteWriter } from "../base/bytes.ts";
import { SPLICE_MIN } from "../base/spliced-bytes.ts";
import { type ConfChange, confChangeProposal } from "../raft/conf-change.ts";
import type { Peer } from "../raft/peer.ts";
import type { LogEntry, NodeId, Proposal } from "../raft/types.ts";
import type { Stamp } from "../bus/process.ts";
import { encodeEnvelope, type Envelope, type Origin, requestKey, writeEnvelope } from "./envelope.ts";
import type { RequestKey } from "./events.ts";
import type { AppliedEntry, Service, ServiceTicket } from "./service.ts";

interface Batched {
  readonly ticket: ServiceTicket;
  /** Null if its data is in the shared buffer, from `from` to `to`. */
  readonly proposal: Proposal | null;
  readonly from: number;
  readonly to: number;
}

export class ProposalBatcher {
  /** The member's incarnation. */
  incarnation = 0;
  /** The last ticket issued. */
  tickets: ServiceTicket = 0;
  readonly #id: NodeId;
  #batch: Batched[] = [];
  /** A batch's small commands share one buffer, because allocating a buffer costs more than encoding a command. */
  readonly #shared = new ByteWriter();

  constructor(id: NodeId) {
    this.#id = id;
  }

  nextTicket(): ServiceTicket {
    this.tickets += 1;
    return this.tickets;
  }

  keyOf(serial: ServiceTicket): RequestKey {
    return requestKey(this.#originOf(serial));
  }

  add(command: Uint8Array): ServiceTicket {
    const ticket = this.nextTicket();
    const origin = this.#originOf(ticket);
    // Disks keep a large entry by reference, which must not keep its neighbours alive.
    if (command.length >= SPLICE_MIN)
      return this.#addOwn(ticket, { type: "normal", data: encodeEnvelope(origin, command) });
    const from = this.#shared.length;
    writeEnvelope(this.#shared, origin, command);
    this.#batch.push({ ticket, proposal: null, from, to: this.#shared.length });
    return ticket;
  }

  addConfChange(change: ConfChange): ServiceTicket {
    const ticket = this.nextTicket();
    const context = encodeEnvelope(this.#originOf(ticket), change.context);
    return this.#addOwn(ticket, confChangeProposal({ ...change, context }));
  }

  #addOwn(ticket: ServiceTicket, proposal: Proposal): ServiceTicket {
    this.#batch.push({ ticket, proposal, from: 0, to: 0 });
    return ticket;
  }

  /** Proposes the batch at once, so that it takes one append per follower and one disk write. */
  flush(peer: Peer, service: Service, stamp: Stamp): void {
    const batch = this.#batch;
    if (batch.length === 0) return;
    this.#batch = [];
    const shared = this.#shared.take();
    if (service.withdrawsProposals?.(peer.role) === true) return;
    const proposals = batch.map(
      ({ proposal, from, to }): Proposal =>
        proposal ?? { type: "normal", data: batch.length === 1 ? shared : shared.subarray(from, to) },
    );
    const problem = peer.step({ type: "propose", proposals });
    if (problem === undefined) return;
    for (const { ticket } of batch) service.onDropped(ticket, problem.why, stamp);
  }

  appliedAs({ term, index }: LogEntry, envelope: Envelope | null): AppliedEntry {
    const own = envelope !== null && envelope.origin === this.#id && envelope.incarnation === this.incarnation;
    return { entry: { term, index }, ticket: own ? envelope.serial : null, origin: envelope };
  }

  #originOf(serial: ServiceTicket): Origin {
    return { origin: this.#id, incarnation: this.incarnation, serial };
  }
}
