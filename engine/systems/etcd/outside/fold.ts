/** The part of etcd's fold that only a run with a gateway has. */
import type { Micros } from "../../../base/units.ts";
import type { ResponseHeader } from "../../../etcd/api/messages.ts";
import type { RelayEvent } from "../../../etcd/client/relay.ts";
import type { Change } from "../../../etcd/mvcc/history.ts";
import type { ProcessId } from "../../../sim/command.ts";
import type { TraceEvent } from "../../../sim/events.ts";
import type { Told } from "../../../trace/view.ts";
import { notesOf } from "../../contract/fold.ts";
import { ETCD_NOTES } from "../notes.ts";
import { Claims, type ClaimsState } from "./claims.ts";
import { Programs, type ProgramsState } from "./programs.ts";
import { signsOf } from "./signs.ts";

const note = notesOf(ETCD_NOTES);

export interface OutsideState {
  readonly programs: ProgramsState;
  readonly claims: ClaimsState;
}

export class OutsideFold {
  readonly #programs: Programs;
  readonly #claims: Claims;
  readonly #tell: (told: Told) => void;

  constructor(tell: (told: Told) => void, state: OutsideState | undefined) {
    this.#tell = tell;
    this.#programs = new Programs(state?.programs);
    this.#claims = new Claims(({ state: now, heldAt, name, lock }) => {
      if (now !== "waits" && heldAt !== null)
        tell({ ...note(`outside-${now}`, { name, lock }), ...(now === "lost" && { landmark: true }) });
      else if (now === "lost") tell({ ...note("outside-dropped", { name, lock }), landmark: true });
    }, state?.claims);
  }

  get tables() {
    return { programs: this.#programs.kept, claims: this.#claims.kept };
  }

  add({ process, at, event }: TraceEvent): void {
    if (event.type === "etcd-lease-counted") this.#claims.counted(event, at);
    else if (process !== null && event.type.startsWith("outside-")) this.#addRelay(process, at, event as RelayEvent);
  }

  /** As the first member applies it. The Lock service deletes the key of a waiter that gave up: that is no loss. */
  changed(change: Change, at: Micros, byLease: boolean): void {
    this.#claims.changed(change, at, ({ client, name, state }) => {
      const program = this.#programs.kept.get(client);
      return program?.name === name && program.connections > 0 && (byLease || state === "holds");
    });
  }

  state(): OutsideState {
    return { programs: this.#programs.state(), claims: this.#claims.state() };
  }

  #addRelay(client: ProcessId, at: Micros, event: RelayEvent): void {
    const before = this.#programs.kept.get(client);
    this.#programs.add(client, at, event);
    const program = this.#programs.kept.get(client);
    if (program === undefined) return;
    if (program.name !== before?.name) this.#tell(note("outside-came", { name: program.name }));
    if (program.connections === 0) this.#claims.left(client, at);
    if (event.type === "outside-asked")
      for (const sign of signsOf(event.method, event.body)) this.#claims.sign(program, sign, at);
    if (event.type === "outside-heard" && "body" in event.frame) {
      const { header } = event.frame.body as { readonly header?: ResponseHeader | null };
      this.#claims.answered(client, header?.revision ?? 0, at);
    }
  }
}
