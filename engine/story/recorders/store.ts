/**
 * Records etcd's store, in a story that has a console and in any etcd run of a user. Keys come from the simulation state, and console output and watch
 * events from the trace, because the view drops and shortens all three.
 */
import type { Micros } from "../../base/units.ts";
import type { ViewSample } from "../../run/fold/fold.ts";
import type { TraceEvent } from "../../bus/events.ts";
import { leaseHex, NO_LEASE } from "../../systems/etcd/core/api/ids.ts";
import type { MvccChange } from "../../systems/etcd/core/mvcc/history.ts";
import { ConsoleScreen, emptyConsole } from "../../systems/etcd/fold/screen.ts";
import { keyText, shortText, textOf } from "../../systems/etcd/key-text.ts";
import { VALUE_SHOWN } from "../../systems/etcd/view.ts";
import type { State } from "../../verify/state.ts";
import type { Replay } from "../replay.ts";
import type { StoreReplay } from "../store-replay.ts";
import { type ClientLine, UserRequests } from "./user-requests.ts";
import type { ProcessId } from "../../bus/command.ts";
import { terminalName, terminalOf } from "../../systems/etcd/terminals.ts";

type Lists = { [Name in Exclude<keyof StoreReplay, "lines">]: StoreReplay[Name][number][] };

const UNLIMITED = { lines: Number.POSITIVE_INFINITY, lineLength: Number.POSITIVE_INFINITY };
/** For each write to the console in a user's own run. */
const LIMITED = { lines: 100, lineLength: 400 };
const BACKGROUND = { isBackground: true } as const;

export class StoreRecorder {
  readonly #lists: Lists = { changes: [], compactions: [], leases: [], way: [], delivered: [], watches: [] };
  /** Later output may continue a terminal's line, so its key is the terminal and the line's number. */
  readonly #lines = new Map<string, StoreReplay["lines"][number]>();
  readonly #seen = new Set<string>();
  /** Null in a built-in story. */
  readonly #user: UserRequests | null;
  readonly #screens = new Map<ProcessId, ConsoleScreen>();
  #recorded: readonly MvccChange[] = [];
  #sampled: ViewSample["parts"];
  #firstRequest: string | undefined;
  #hasStore = false;

  constructor(isOwnRun: boolean) {
    this.#user = isOwnRun ? new UserRequests() : null;
  }

  /** @param at the event's time on the story's clock */
  add(traced: TraceEvent, at: Micros, { latestChanges }: State): void {
    const { event } = traced;
    const user = this.#user;
    if (latestChanges !== this.#recorded) {
      const isUsers = user === null || (event.type === "etcd-applied" && user.isUserEntry(event.key));
      for (const change of latestChanges)
        this.#lists.changes.push({ ...changeOf(change, at, user === null), ...(!isUsers && BACKGROUND) });
    }
    this.#recorded = latestChanges;
    if (event.type === "etcd-watch-told")
      for (const { key, revision } of event.events) {
        const item = { at, key: keyText(key), revision, ...(user && { watch: event.watch }) };
        this.#recordOnce("delivered", [event.watch, key, revision], item);
      }
    this.#addClientLine(user?.add(traced), at);
    this.#addConsoleLines(traced, at);
  }

  /** @param at the frame's time on the story's clock */
  sample(frame: ViewSample, at: Micros): void {
    const user = this.#user;
    if (frame.parts === this.#sampled) return;
    this.#sampled = frame.parts;
    const { fields, tables = {} } = frame.parts?.etcd ?? {};
    if (fields === undefined || (user === null && !fields.console)) return;
    this.#hasStore = user !== null || this.#lines.size > 0;
    const { compactRevision = -1 } = fields;
    if (compactRevision > 0) this.#recordOnce("compactions", [compactRevision], { at, revision: compactRevision });
    for (const { id, ttl, state, by, expiresAt, renewedAt, grantedTo } of tables.leases?.changed ?? []) {
      const left = expiresAt === null ? null : expiresAt - frame.at;
      const item = { at, id, ttl, state, by, left, ...(user?.isUser(grantedTo) === false && BACKGROUND) };
      this.#recordOnce("leases", [id, state, expiresAt, renewedAt], item);
    }
    const requests = tables.requests?.changed ?? [];
    // The view drops its oldest requests, so its first row does not stay the run's first request.
    this.#firstRequest ??= requests[0]?.id;
    for (const { stage, process } of requests.find(({ id }) => id === this.#firstRequest)?.steps ?? [])
      this.#recordOnce("way", [stage, process], { at, stage, process });
    if (user === null) return;
    for (const watch of tables.watches?.changed ?? []) {
      const { id, target, firstRevision, client } = watch;
      const isCancelled = watch.state === "cancelled";
      const item = { at, id, target, firstRevision, isCancelled, ...(!user.isUser(client) && BACKGROUND) };
      this.#recordOnce("watches", [id, isCancelled], item);
      this.#addClientLine(user.addWatch(watch), at);
    }
  }

  replay(): Pick<Replay, "store"> {
    const lines = [...this.#lines.values()].map(({ terminal, ...line }) =>
      terminal !== undefined && this.#screens.size > 1 ? { ...line, terminal } : line,
    );
    return this.#hasStore ? { store: { lines, ...this.#lists } } : {};
  }

  #addClientLine(line: ClientLine | null | undefined, at: Micros): void {
    if (line) this.#lines.set(String(this.#lines.size), { at, ...line });
  }

  #addConsoleLines(traced: TraceEvent, at: Micros): void {
    const limits = this.#user === null ? UNLIMITED : LIMITED;
    const id =
      terminalOf(traced) ?? (traced.process !== null && this.#screens.has(traced.process) ? traced.process : null);
    if (id === null) return;
    const screen = this.#screens.get(id) ?? new ConsoleScreen(emptyConsole(id), limits);
    screen.add(traced);
    const view = screen.takeChange();
    if (view === null) return;
    for (const { n, stream, text } of view.lines) {
      const line = { at, stream, text: text.trimEnd(), terminal: terminalName(id) };
      if (this.#lines.get(`${id} ${n}`)?.text !== line.text) this.#lines.set(`${id} ${n}`, line);
    }
    // Later output can continue only the last line.
    this.#screens.set(id, new ConsoleScreen({ ...view, lines: view.lines.slice(-1) }, limits));
  }

  /** Appends an item, unless one with the same identity has been recorded. */
  #recordOnce<Name extends keyof Lists>(
    name: Name,
    identity: readonly unknown[],
    item: StoreReplay[Name][number],
  ): void {
    const key = JSON.stringify([name, identity]);
    if (!this.#seen.has(key)) this.#lists[name].push(item);
    this.#seen.add(key);
  }
}

/** @param isClaimed whether a script's claims may need the complete key and value */
function changeOf({ main, tombstone, kv }: MvccChange, at: Micros, isClaimed: boolean): StoreReplay["changes"][number] {
  const bytes = tombstone ? "" : kv.value;
  const [key, value] = [keyText(kv.key), shortText(bytes, VALUE_SHOWN)];
  const full = isClaimed ? { key: textOf(kv.key), value: textOf(bytes) } : { key, value };
  return {
    at,
    key,
    type: tombstone ? "delete" : "put",
    revision: main,
    createRevision: tombstone ? 0 : kv.createRevision,
    version: tombstone ? 0 : kv.version,
    value,
    lease: tombstone || kv.lease === NO_LEASE ? null : leaseHex(kv.lease),
    ...((full.key !== key || full.value !== value) && { full }),
  };
}
