/** Joins the register's events into the chains of writes, reads and elections. */
import type { Micros } from "../../base/units.ts";
import type { Message } from "../../raft/types.ts";
import { decodeEnvelope, requestKey } from "../../replica/envelope.ts";
import type { EntryShown, RequestKey } from "../../replica/events.ts";
import type { RegisterMessage, Response } from "../../replica/protocol.ts";
import type { RegisterAnswer, RegisterRequest } from "../../replica/register.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";
import { addNoOp, closeSettled, forgetTruncated } from "../contract/stack/entry-chains.ts";
import { type EntryPlace, EntryStages, NO_STAGES, type StagesState } from "../contract/stack/entry-stages.ts";
import { NO_SHARED_STATE, type SharedState, StackFold, type Tables } from "../contract/stack/fold.ts";
import type { Sending } from "../contract/stack/legs.ts";
import type { OpenChain } from "../contract/stack/open-chains.ts";
import { addRaftLegs } from "../contract/stack/raft-legs.ts";
import { addReadLegs } from "../contract/stack/read-legs.ts";
import { entryId } from "../contract/stack/view.ts";
import type { RegisterEntry, RegisterView } from "./view.ts";

interface State extends SharedState {
  readonly stages: StagesState<RegisterEntry>;
}

const START: State = { ...NO_SHARED_STATE, stages: NO_STAGES };

export class RegisterFold extends StackFold<RegisterView> {
  readonly #stages: EntryStages<RegisterEntry>;
  /** The entries that the current event has brought, and that no log had before. */
  readonly #proposed: EntryShown[] = [];

  constructor(saved: unknown) {
    const state = (saved as State | undefined) ?? START;
    super(state);
    this.#stages = new EntryStages(state.stages, (shown, place) => this.#describe(shown, place));
  }

  override state(): State {
    return { ...super.state(), stages: this.#stages.state() };
  }

  stageOf(entry: string): string | undefined {
    return this.#stages.kept.get(entry)?.stage;
  }

  protected tables(): Tables {
    return { entries: this.#stages.kept };
  }

  protected onEvent(at: Micros, process: ProcessId, event: AnyEvent): void {
    this.#stages.add(process, event);
    if (this.#proposed.length > 0) this.#onProposed(at, process);
    switch (event.type) {
      case "sent":
        return this.#onSend({ at, from: process, sent: event });
      case "request-received": {
        const chain = this.#chainOfCall(event.client, event.request);
        if (chain) this.chains.amend(chain, { request: event.key });
        return;
      }
      case "read-index-asked":
      case "read-index-waits":
        return this.#onRound(at, process, event.context);
      case "read-unknown":
        return this.#abandon((chain) => !!chain.round && chain === this.#chainOfCall(process, event.request));
      case "crashed":
        return this.#abandon(
          (chain) => (!!chain.round && chain.subject === process) || this.#isWaitingAt(chain, process, at),
        );
      case "entries-truncated":
        return forgetTruncated(this.chains, process, event.from);
      case "commit-advanced":
      case "applied":
        return closeSettled(this.chains, at, this.#stages.kept);
      default:
    }
  }

  #onSend(sending: Sending): void {
    const { segment, body, to } = sending.sent;
    if (segment === null) return this.#onRaftMessage(sending, body as Message);
    if (segment.part !== "data") return;
    const message = segment.data as RegisterMessage | Response;
    if (message.type === "request") return this.#onRequest(sending, message);
    const chain = this.#chainOfCall(to, message.request);
    if (chain === undefined) return;
    this.chains.amend(chain, { reads: [] });
    if (message.type === "refused") this.chains.send("refusal", sending, chain);
    else this.chains.send("answer", sending, chain, (message.answer as RegisterAnswer).value ?? "");
  }

  #onRequest(sending: Sending, { request, body }: RegisterMessage): void {
    const { at, from } = sending;
    const asked = body as RegisterRequest;
    // The requests that the user makes while the run is paused leave together, and count as one input.
    const named = { call: String(request), input: at };
    const start = { startedAt: at, subject: from };
    if (asked.type === "write") {
      const chain = this.chains.open({ ...start, cause: { is: "write", action: "put", ...named } });
      this.chains.send("ask", sending, chain, asked.value);
    } else {
      const cause = { is: "read", isLinearizable: !asked.serializable, ...named } as const;
      this.chains.send("read", sending, this.chains.open({ ...start, cause, reads: [named.call] }));
    }
  }

  #onRaftMessage(sending: Sending, message: Message): void {
    addRaftLegs(this.chains, sending, message);
    if (message.type === "ReadIndex") this.#onRound(sending.at, sending.from, message.context);
    addReadLegs(this.chains, sending, message, () => false);
    if (message.type === "AppendEntriesReply" && message.rejected) {
      const chain = this.chains.all.findLast((one) => one.unacknowledged?.includes(`${message.from} ${message.term}`));
      if (chain !== undefined) this.chains.send("mismatch", sending, chain);
    }
    if (message.type !== "ForwardProposal") return;
    for (const { type, data } of message.entries) {
      const chain = type === "normal" && data.length > 0 && this.#chainOfKey(requestKey(decodeEnvelope(data)));
      if (chain) this.chains.send("forward", sending, chain);
    }
  }

  /**
   * Each read has a ReadIndex round of its own, but no event names the read. A member begins a round as soon as it has
   * received a read. Later it retries those that are still waiting, in the order of their last rounds.
   */
  #onRound(at: Micros, member: ProcessId, round: string): void {
    if (!round.startsWith(`${member}/`) || this.chains.all.some((chain) => chain.round === round)) return;
    const waiting = this.chains.all.filter((chain) => this.#isWaitingAt(chain, member, at));
    const numberOf = (chain: OpenChain): number => Number(chain.round?.split("/").at(-1) ?? 0);
    const arrivalOf = ({ id }: OpenChain): Micros => this.tracker.kept.get(id)?.end ?? at;
    const [next] = waiting.sort((a, b) => numberOf(a) - numberOf(b) || arrivalOf(a) - arrivalOf(b));
    if (next !== undefined) this.chains.amend(next, { round });
  }

  /** A member forgets its reads when it crashes, and those that it has begun for a client whose connection closes. */
  #abandon(isForgotten: (chain: OpenChain) => boolean): void {
    for (const chain of this.chains.all)
      if (chain.reads?.length && isForgotten(chain)) this.chains.amend(chain, { reads: [] });
  }

  #isWaitingAt({ id, cause, reads = [] }: OpenChain, member: ProcessId, at: Micros): boolean {
    if (cause.is !== "read" || !cause.isLinearizable || reads.length === 0) return false;
    const { to, end, stop } = this.tracker.kept.get(id) ?? {};
    return to === member && stop === undefined && (end ?? Infinity) <= at;
  }

  #describe(shown: EntryShown, place: EntryPlace): RegisterEntry {
    const client = this.#chainOfKey(shown.request)?.subject ?? null;
    this.#proposed.push(shown);
    return { ...place, label: shown.changeLabel ?? shown.label, client, owner: client, isWatched: false };
  }

  #onProposed(at: Micros, member: ProcessId): void {
    for (const { term, index, type, request, label, changeLabel = label } of this.#proposed.splice(0)) {
      const entry = { term, index };
      const chain = this.#chainOfKey(request);
      if (type !== "normal") {
        const change = { cause: { is: "membership", change: changeLabel }, startedAt: at, subject: member } as const;
        this.chains.beat("propose", at, member, this.chains.open({ ...change, entry, pendingAt: member }));
      } else if (request === null) addNoOp(this.chains, at, member, entry);
      else if (chain !== undefined && chain.entry === undefined) {
        this.tracker.setEntry(chain.id, entryId(entry));
        this.chains.beat("propose", at, member, this.chains.amend(chain, { entry, pendingAt: member }));
      }
    }
    // A deposed leader's entry is lost from the start.
    closeSettled(this.chains, at, this.#stages.kept);
  }

  #chainOfKey(key: RequestKey | null): OpenChain | undefined {
    return this.chains.all.findLast(({ request }) => request === key);
  }

  #chainOfCall(client: string, request: number): OpenChain | undefined {
    const call = String(request);
    return this.chains.all.findLast(
      ({ subject, cause }) => subject === client && "call" in cause && cause.call === call,
    );
  }
}
