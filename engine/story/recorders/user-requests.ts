/**
 * Follows the etcd requests that a user made, at the console or from a real client. It tells their effects from those
 * of the background workload, and describes a real client's requests and responses as console lines.
 */
import type { RequestKey } from "../../replica/events.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { Bytes } from "../../systems/etcd/core/api/bytes.ts";
import type { ClientFrame, ServerFrame } from "../../systems/etcd/core/api/methods.ts";
import type { CallId } from "../../systems/etcd/core/events.ts";
import { callId } from "../../systems/etcd/core/member/core.ts";
import { callLabel } from "../../systems/etcd/core/member/requests.ts";
import { SLOTS } from "../../systems/etcd/external/view.ts";
import { keyText, shortText } from "../../systems/etcd/key-text.ts";
import { VALUE_SHOWN, type WatchView } from "../../systems/etcd/view.ts";
import type { StoreReplay } from "../store-replay.ts";
import { SPARE_TERMINALS } from "../../systems/etcd/terminals.ts";

export type ClientLine = Omit<StoreReplay["lines"][number], "at">;

/** The fields of any response that a line shows. */
interface ResponseBody {
  readonly header?: { readonly revision?: number | string };
  readonly kvs?: readonly { readonly key: Bytes; readonly value?: Bytes }[];
  readonly succeeded?: boolean;
  readonly deleted?: number | string;
}

const KEYS_LISTED = 3;

export class UserRequests {
  readonly #users = new Set<ProcessId>([...SLOTS, ...SPARE_TERMINALS]);
  /** The labels of the calls that have no response yet. */
  readonly #calls = new Map<CallId, string>();
  readonly #entries = new Set<RequestKey>();
  readonly #watches = new Set<string>();
  /** The call that the last line asked for. Any other response has to repeat its request. */
  #lastAsked: CallId | null = null;

  isUser(client: ProcessId | null): boolean {
    return client !== null && this.#users.has(client);
  }

  isUserEntry(key: RequestKey): boolean {
    return this.#entries.has(key);
  }

  add({ process, event }: TraceEvent): ClientLine | null {
    if (event.type === "command" && event.command.type === "console") this.#users.add(event.command.client);
    if (event.type === "etcd-proposed" && this.#calls.has(event.call)) this.#entries.add(event.key);
    if (event.type === "etcd-watch-told" && this.#watches.has(event.watch) && event.events.length > 0) {
      const events = listed(event.events, ({ type, key }) => `${type} ${keyText(key)}`);
      return this.#line({ stream: "stdout", text: `watch: ${events}` });
    }
    if (event.type !== "sent" || event.segment?.part !== "data") return null;
    const frame = event.segment.data as ClientFrame | ServerFrame;
    if (frame.type === "call" && process !== null && this.isUser(process)) {
      const [id, text] = [callId(event.segment.connection, frame.call), callLabel(frame.method, frame.body)];
      if (this.#calls.has(id)) return null;
      this.#calls.set(id, text);
      return SLOTS.includes(process) ? this.#line({ stream: "typed", text, client: process }, id) : null;
    }
    if (frame.type !== "answer" && frame.type !== "error") return null;
    const id = callId(event.segment.connection, frame.call);
    const label = this.#calls.get(id);
    // A lost response never reaches the client.
    if (label === undefined || event.lost !== null) return null;
    this.#calls.delete(id);
    if (!SLOTS.includes(event.to)) return null;
    const prefix = id === this.#lastAsked ? "" : `${label}: `;
    return this.#line(
      frame.type === "answer"
        ? { stream: "stdout", text: prefix + describeResponse(frame.body) }
        : { stream: "stderr", text: prefix + frame.error.message },
    );
  }

  /** @returns a line if this is a new watch of a real client */
  addWatch({ id, client, target }: WatchView): ClientLine | null {
    if (!SLOTS.includes(client) || this.#watches.has(id)) return null;
    this.#watches.add(id);
    return this.#line({ stream: "typed", text: `watch ${target}`, client });
  }

  #line(line: ClientLine, asked: CallId | null = null): ClientLine {
    this.#lastAsked = asked;
    return line;
  }
}

function describeResponse({ header, kvs, succeeded, deleted }: ResponseBody): string {
  if (kvs !== undefined)
    return listed(kvs, ({ key, value = "" }) => `${keyText(key)}=${shortText(value, VALUE_SHOWN)}`) || "count=0";
  const outcome =
    succeeded !== undefined ? (succeeded ? "SUCCESS" : "FAILURE") : deleted === undefined ? "OK" : `deleted=${deleted}`;
  return header?.revision === undefined ? outcome : `${outcome} (revision ${header.revision})`;
}

function listed<Item>(items: readonly Item[], describe: (item: Item) => string): string {
  const more = items.length > KEYS_LISTED ? [`+${items.length - KEYS_LISTED}`] : [];
  return [...items.slice(0, KEYS_LISTED).map(describe), ...more].join(", ");
}
