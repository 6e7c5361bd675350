/**
 * Batches a service's proposals. Each gets a ticket, stored in its envelope, by which the member recognizes it when it
 * is applied.
 */
import { type ConfChange, confChangeProposal } from "../raft/conf-change.ts";
import type { Peer } from "../raft/peer.ts";
import type { LogEntry, NodeId, Proposal } from "../raft/types.ts";
import type { Stamp } from "../sim/process.ts";
import { encodeEnvelope, type Envelope, type Origin, requestKey } from "./envelope.ts";
import type { RequestKey } from "./events.ts";
import type { AppliedEntry, Service, ServiceTicket } from "./service.ts";

export class ProposalBatcher {
  /** The member's incarnation. */
  incarnation = 0;
  /** The last ticket issued. */
  tickets: ServiceTicket = 0;
  readonly #id: NodeId;
  #batch: { readonly ticket: ServiceTicket; readonly proposal: Proposal }[] = [];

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
    this.#batch.push({ ticket, proposal: { type: "normal", data: encodeEnvelope(this.#originOf(ticket), command) } });
    return ticket;
  }

  addConfChange(change: ConfChange): ServiceTicket {
    const ticket = this.nextTicket();
    const context = encodeEnvelope(this.#originOf(ticket), change.context);
    this.#batch.push({ ticket, proposal: confChangeProposal({ ...change, context }) });
    return ticket;
  }

  /** Proposes the batch at once, so that it takes one append per follower and one disk write. */
  flush(peer: Peer, service: Service, stamp: Stamp): void {
    const batch = this.#batch;
    if (batch.length === 0) return;
    this.#batch = [];
    const problem = peer.step({ type: "propose", proposals: batch.map(({ proposal }) => proposal) });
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
