/** Films the writes and reads of a register's clients. */
import type { Micros } from "../../base/units.ts";
import type { Delta, ReadView, WriteView } from "../../trace/view.ts";
import type { Call, Film } from "../film.ts";

export class CallsCamera {
  readonly #calls = new Map<string, Call>();

  /** @param at the picture's instant, by the story's clock */
  look({ clients = [] }: Delta, at: Micros): void {
    for (const { id, writes, reads } of clients) {
      for (const write of writes) this.#call(id, "write", write, at);
      for (const read of reads) this.#call(id, "read", read, at);
    }
  }

  film(): Pick<Film, "calls"> {
    return this.#calls.size === 0 ? {} : { calls: [...this.#calls.values()] };
  }

  #call(
    client: string,
    does: Call["does"],
    { request, member, value, outcome }: ReadView | WriteView,
    at: Micros,
  ): void {
    const key = `${client} ${does} ${request}`;
    const before = this.#calls.get(key);
    if (before === undefined || before.outcome === "pending")
      this.#calls.set(key, { from: before?.from ?? at, to: at, does, member, value, outcome });
  }
}
