/** Keeps a user's work in `localStorage`, so that it survives its tab. */
import { readStored, removeStored, writeStored } from "./storage.ts";
import { setUnsaved } from "./unsaved.ts";

/** Several tabs may work on one thing, so a key holds a list of versions, and a page replaces only the one that it shows. */
export class KeptWork<Work> {
  readonly #key: string;
  readonly #parse: (stored: unknown) => Work | undefined;
  #shown: string | undefined;

  /** @param parse returns undefined for a value that is not valid */
  constructor(key: string, parse: (stored: unknown) => Work | undefined) {
    [this.#key, this.#parse] = [key, parse];
  }

  /** The latest version that is not shown. If each one is then shown, repeated calls go through all of them. */
  other(): Work | undefined {
    const versions = this.#versions();
    const index = versions.findIndex((version) => this.#textOf(version) === this.#shown);
    const others = [...versions.slice(index + 1), ...versions.slice(0, Math.max(0, index))];
    return others.map(this.#parse).find((work) => work !== undefined);
  }

  /** Continues from a version, which the next `save` replaces. */
  show(work: Work | undefined): void {
    this.#shown = this.#textOf(work);
  }

  /**
   * If the work cannot be stored, the browser asks before the user leaves.
   *
   * @param work undefined deletes the shown version
   * @returns false if storage is blocked or full
   */
  save(work: Work | undefined): boolean {
    const replaced = [this.#shown, this.#textOf(work)];
    const others = this.#versions().filter((version) => !replaced.includes(this.#textOf(version)));
    const versions = work === undefined ? others : [work, ...others];
    if (versions.length === 0) removeStored("localStorage", this.#key);
    const isSaved = versions.length === 0 || writeStored("localStorage", this.#key, versions);
    if (isSaved) this.show(work);
    setUnsaved(this.#key, !isSaved);
    return isSaved;
  }

  /** Parsing may change the order of fields. */
  #textOf(version: unknown): string | undefined {
    return version === undefined ? undefined : JSON.stringify(this.#parse(version) ?? version);
  }

  #versions(): unknown[] {
    const stored = readStored("localStorage", this.#key);
    return Array.isArray(stored) ? stored : [];
  }
}
