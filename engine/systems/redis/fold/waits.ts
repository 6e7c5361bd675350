/** Follows each client's latest WAIT, from the command until the client has its answer. */
import type { Micros } from "../../../base/units.ts";
import type { MessageId, ProcessId } from "../../../bus/command.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import type { Sending } from "../../contract/stack/legs.ts";
import type { OpenChains } from "../../contract/stack/open-chains.ts";
import type { RedisReply } from "../core/reply.ts";
import type { WaitView } from "../view.ts";

interface OpenWait {
  readonly client: ProcessId;
  readonly call: string;
  /** Set while the answer is on its way. */
  readonly answer?: { readonly message: MessageId; readonly count: number | null };
}

export interface WaitsState {
  readonly kept: readonly WaitView[];
  readonly open: readonly OpenWait[];
}

export const NO_WAITS: WaitsState = { kept: [], open: [] };

export class Waits {
  readonly kept: TrackedMap<ProcessId, WaitView>;
  readonly #chains: OpenChains;
  #open: readonly OpenWait[];

  constructor({ kept, open }: WaitsState, chains: OpenChains) {
    this.kept = new TrackedMap(kept);
    this.#open = open;
    this.#chains = chains;
  }

  state(): WaitsState {
    return { kept: this.kept.all(), open: this.#open };
  }

  /** The command is a part of the chain of the write that it waits for. */
  onAsk(sending: Sending, call: string): void {
    const { at, from: client } = sending;
    const chain = this.#chains.all.findLast(({ subject, entry }) => subject === client && entry !== undefined);
    this.kept.put({ id: client, sentAt: at, chain: chain?.id ?? null });
    this.#open = [...this.#open.filter((one) => one.client !== client), { client, call }];
    if (chain !== undefined) this.#chains.send("wait", sending, chain);
  }

  onReply(sending: Sending, call: string, reply: RedisReply): void {
    const wait = this.#open.find((one) => one.call === call);
    if (wait === undefined) return;
    const count = reply.type === "int" ? reply.value : null;
    const answer = { message: sending.sent.message, count };
    this.#open = this.#open.map((one) => (one === wait ? { ...wait, answer } : one));
    const chain = this.#chains.all.find(({ id }) => id === this.kept.get(wait.client)?.chain);
    if (chain !== undefined) this.#chains.send("wait-reply", sending, chain, String(count ?? "ERR"));
  }

  onDeliver(at: Micros, message: MessageId): void {
    const wait = this.#open.find(({ answer }) => answer?.message === message);
    const known = wait && this.kept.get(wait.client);
    if (!known) return;
    this.#open = this.#open.filter((one) => one !== wait);
    this.kept.put({ ...known, result: { at, count: wait.answer?.count ?? null } });
  }
}
