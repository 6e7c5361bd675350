/** Films etcd's store, in a run that has a console. */
import type { Micros } from "../../base/units.ts";
import type { Delta } from "../../trace/view.ts";
import type { Film } from "../film.ts";
import type { StoreFilm } from "../store-film.ts";

type Lists = { [Name in keyof StoreFilm]: StoreFilm[Name][number][] };

export class StoreCamera {
  readonly #lists: Lists = { lines: [], changes: [], compactions: [], leases: [], way: [], told: [] };
  readonly #seen = new Set<string>();

  /** @param at the picture's instant, by the story's clock */
  look(picture: Delta, at: Micros): void {
    const { fields, tables = {} } = picture.parts?.etcd ?? {};
    if (fields?.console === undefined || fields.console === null) return;
    const { compactRevision = -1 } = fields;
    for (const { n, stream, text } of fields.console.lines)
      this.#note("lines", [n], { at, stream, text: text.trimEnd() });
    if (compactRevision > 0) this.#note("compactions", [compactRevision], { at, revision: compactRevision });
    for (const { id: key, changes } of tables.keys?.changed ?? [])
      for (const { type, revision, value, lease } of changes)
        this.#note("changes", [key, revision], { at, key, type, revision, value, lease });
    for (const { id, ttl, state, by, expiresAt, renewedAt } of tables.leases?.changed ?? []) {
      const left = expiresAt === null ? null : expiresAt - picture.at;
      this.#note("leases", [id, state, expiresAt, renewedAt], { at, id, ttl, state, by, left });
    }
    for (const { stage, process } of tables.requests?.changed[0]?.steps ?? [])
      this.#note("way", [stage, process], { at, stage, process });
    for (const { id, delivered } of tables.watches?.changed ?? [])
      for (const { key, revision } of delivered) this.#note("told", [id, key, revision], { at, key, revision });
  }

  film(): Pick<Film, "store"> {
    return this.#lists.lines.length === 0 ? {} : { store: this.#lists };
  }

  /** When it is first seen. */
  #note<Name extends keyof StoreFilm>(name: Name, identity: readonly unknown[], item: StoreFilm[Name][number]): void {
    const key = JSON.stringify([name, identity]);
    if (!this.#seen.has(key)) this.#lists[name].push(item);
    this.#seen.add(key);
  }
}
