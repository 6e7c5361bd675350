import type { ByteSequence } from "../../../../base/spliced-bytes.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { ConnectionId, Out } from "../../../../bus/process.ts";

/** An `Out` that tracks open connections, so that they can be closed when a command exits. */
export class TrackedOut implements Out {
  readonly #out: Out;
  /** The process that unknown addresses resolve to. */
  readonly #nobody: ProcessId;
  connections = new Set<ConnectionId>();
  /** Refused connections that have not been reported to the command yet. */
  refused: ConnectionId[] = [];

  constructor(out: Out, nobody: ProcessId) {
    this.#out = out;
    this.#nobody = nobody;
  }

  get emit(): Out["emit"] {
    return this.#out.emit;
  }
  send(to: ProcessId, message: unknown): void {
    this.#out.send(to, message);
  }
  wake(awake: number | null, timers?: readonly number[]): void {
    this.#out.wake(awake, timers);
  }
  append(file: string, bytes: ByteSequence): void {
    this.#out.append(file, bytes);
  }
  truncate(file: string, length: number): void {
    this.#out.truncate(file, length);
  }
  remove(file: string): void {
    this.#out.remove(file);
  }
  sync(token: number): void {
    this.#out.sync(token);
  }
  open(connection: ConnectionId, to: ProcessId): void {
    if (to === this.#nobody) {
      this.refused.push(connection);
      return;
    }
    this.connections.add(connection);
    this.#out.open(connection, to);
  }
  transmit(connection: ConnectionId, data: unknown): void {
    this.#out.transmit(connection, data);
  }
  close(connection: ConnectionId): void {
    this.connections.delete(connection);
    this.#out.close(connection);
  }

  hangUp(): void {
    for (const connection of this.connections) this.#out.close(connection);
    this.connections.clear();
  }
}
