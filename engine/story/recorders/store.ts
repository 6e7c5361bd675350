/**
 * Records etcd's store, in a run that has a console. Keys come from the simulation state, and console output and watch
 * events from the trace, because the view drops and shortens all three.
 */
import type { Micros } from "../../base/units.ts";
import type { TraceEvent } from "../../sim/events.ts";
import { leaseHex, NO_LEASE } from "../../systems/etcd/core/api/ids.ts";
import type { MvccChange } from "../../systems/etcd/core/mvcc/history.ts";
import { ConsoleScreen, emptyConsole } from "../../systems/etcd/fold/screen.ts";
import { keyText, shortText, textOf } from "../../systems/etcd/key-text.ts";
import { VALUE_SHOWN } from "../../systems/etcd/view.ts";
import type { Delta } from "../../trace/view.ts";
import type { State } from "../../verify/state.ts";
import type { Replay } from "../replay.ts";
import type { StoreReplay } from "../store-replay.ts";

type Lists = { [Name in keyof StoreReplay]: StoreReplay[Name][number][] };

const UNLIMITED = { lines: Number.POSITIVE_INFINITY, lineLength: Number.POSITIVE_INFINITY };

export class StoreRecorder {
  readonly #lists: Lists = { lines: [], changes: [], compactions: [], leases: [], way: [], delivered: [] };
  readonly #seen = new Set<string>();
  #screen: ConsoleScreen | null = null;
  #recorded: readonly MvccChange[] = [];
  #firstRequest: string | undefined;

  /** @param at the event's time on the story's clock */
  add(traced: TraceEvent, at: Micros, { latestChanges }: State): void {
    const { event } = traced;
    if (latestChanges !== this.#recorded)
      for (const change of latestChanges) this.#lists.changes.push(changeOf(change, at));
    this.#recorded = latestChanges;
    if (event.type === "etcd-watch-told")
      for (const { key, revision } of event.events)
        this.#recordOnce("delivered", [event.watch, key, revision], { at, key: keyText(key), revision });
    if (event.type === "command" && event.command.type === "console")
      this.#screen ??= new ConsoleScreen(emptyConsole(event.command.client), UNLIMITED);
    this.#screen?.add(traced);
    const view = this.#screen?.takeChange() ?? null;
    if (view === null) return;
    for (const { n, stream, text } of view.lines) {
      const line = { at, stream, text: text.trimEnd() };
      if (this.#lists.lines[n]?.text !== line.text) this.#lists.lines[n] = line;
    }
    // Later output can continue only the last line.
    this.#screen = new ConsoleScreen({ ...view, lines: view.lines.slice(-1) }, UNLIMITED);
  }

  /** @param at the frame's time on the story's clock */
  sample(frame: Delta, at: Micros): void {
    const { fields, tables = {} } = frame.parts?.etcd ?? {};
    if (fields?.console === undefined || fields.console === null) return;
    const { compactRevision = -1 } = fields;
    if (compactRevision > 0) this.#recordOnce("compactions", [compactRevision], { at, revision: compactRevision });
    for (const { id, ttl, state, by, expiresAt, renewedAt } of tables.leases?.changed ?? []) {
      const left = expiresAt === null ? null : expiresAt - frame.at;
      this.#recordOnce("leases", [id, state, expiresAt, renewedAt], { at, id, ttl, state, by, left });
    }
    const requests = tables.requests?.changed ?? [];
    // The view drops its oldest requests, so its first row does not stay the run's first request.
    this.#firstRequest ??= requests[0]?.id;
    for (const { stage, process } of requests.find(({ id }) => id === this.#firstRequest)?.steps ?? [])
      this.#recordOnce("way", [stage, process], { at, stage, process });
  }

  replay(): Pick<Replay, "store"> {
    return this.#lists.lines.length === 0 ? {} : { store: this.#lists };
  }

  /** Appends an item, unless one with the same identity has been recorded. */
  #recordOnce<Name extends keyof StoreReplay>(
    name: Name,
    identity: readonly unknown[],
    item: StoreReplay[Name][number],
  ): void {
    const key = JSON.stringify([name, identity]);
    if (!this.#seen.has(key)) this.#lists[name].push(item);
    this.#seen.add(key);
  }
}

function changeOf({ main, tombstone, kv }: MvccChange, at: Micros): StoreReplay["changes"][number] {
  const bytes = tombstone ? "" : kv.value;
  const [key, value] = [keyText(kv.key), shortText(bytes, VALUE_SHOWN)];
  const full = { key: textOf(kv.key), value: textOf(bytes) };
  return {
    at,
    key,
    type: tombstone ? "delete" : "put",
    revision: main,
    value,
    lease: tombstone || kv.lease === NO_LEASE ? null : leaseHex(kv.lease),
    ...((full.key !== key || full.value !== value) && { full }),
  };
}
