/** The trace does not join a client's request to its proposal, but a member proposes in the order in which it receives. */
import { type Micros, MS } from "../../../base/units.ts";
import type { RequestKey } from "../../../replica/events.ts";
import type { MessageId, ProcessId } from "../../../bus/command.ts";

export interface Asked {
  readonly client: ProcessId;
  readonly member: ProcessId;
  /** The start of its entry's label. */
  readonly label: string;
  readonly chain: number;
  readonly message: MessageId;
  readonly deliveredAt?: Micros;
  readonly proposal?: RequestKey;
}

/** More than a crowd of clients can have under way. */
const KEPT = 128;
/** A member that is writing to its disk passes a proposal on a little later. */
const PROPOSED_WITHIN: Micros = 10 * MS;

export class Requests {
  all: readonly Asked[];

  constructor(all: readonly Asked[]) {
    this.all = all;
  }

  onSend(asked: Asked): void {
    this.all = [...this.all.slice(1 - KEPT), asked];
  }

  onDeliver(message: MessageId, deliveredAt: Micros): void {
    const asked = this.all.find((one) => one.message === message);
    if (asked !== undefined) this.all = [...this.all.filter((one) => one !== asked), { ...asked, deliveredAt }];
  }

  /** Undefined for a member's own proposal. */
  of(proposal: RequestKey, label: string, at: Micros): Asked | undefined {
    const known = this.all.find((one) => one.proposal === proposal);
    if (known !== undefined) return known;
    const alike = this.all.filter(
      (one) =>
        one.deliveredAt !== undefined &&
        proposal.startsWith(`${one.member}/`) &&
        `${label} `.startsWith(`${one.label} `),
    );
    // A request that was not proposed at once was refused. A proposal that got no entry is made again.
    const asked =
      alike.find((one) => !one.proposal && at - (one.deliveredAt ?? 0) <= PROPOSED_WITHIN) ??
      alike.findLast((one) => one.proposal);
    this.all = this.all.map((one) => (one === asked ? { ...one, proposal } : one));
    return asked;
  }

  /** Call once its entry exists. */
  forget(proposal: RequestKey | null): void {
    this.all = this.all.filter((one) => one.proposal !== proposal);
  }
}
