/**
 * Keeps the user's programs in `localStorage`, each under a key of its own. Two tabs may show the same draft, so a tab
 * changes only the drafts that it made, and copies any other at the first edit. Only the user deletes a draft.
 */
import * as v from "valibot";
import { readStored, removeStored, storedKeys, writeStored } from "../../../shared/storage.ts";
import { setUnsaved } from "../../../shared/unsaved.ts";

/** Releases that kept a single draft stored it under exactly this key, without a time. */
const PREFIX = "lockstep-program";
const TAB_KEY = "lockstep-editor";

/** A text may not compile, so `ran` is the last one that did. The editor shows its run meanwhile. */
const DraftSchema = v.object({ text: v.string(), ran: v.string(), savedAt: v.fallback(v.number(), 0) });
const TabSchema = v.fallback(v.object({ shown: v.optional(v.string()), made: v.array(v.string()) }), { made: [] });

export type Draft = v.InferOutput<typeof DraftSchema> & { readonly key: string };

/** The drafts as one tab sees them. */
export class Drafts {
  /** Drafts that the storage refused. They last as long as the page. */
  readonly #unsaved = new Map<string, Draft>();
  readonly #made: Set<string>;
  #shown: Draft | undefined;

  constructor() {
    const tab = v.parse(TabSchema, readStored("sessionStorage", TAB_KEY));
    this.#made = new Set(tab.made);
    this.#shown = tab.shown === undefined ? undefined : this.#read(tab.shown);
  }

  /** Undefined while the editor has an unchanged starting point, or a link's code. */
  get shown(): Draft | undefined {
    return this.#shown;
  }

  get hasUnsaved(): boolean {
    return this.#unsaved.size > 0;
  }

  /** The latest comes first. Damaged entries are skipped. */
  list(): Draft[] {
    const keys = new Set([...storedKeys("localStorage", PREFIX), ...this.#unsaved.keys()]);
    return [...keys].flatMap((key) => this.#read(key) ?? []).toSorted((a, b) => b.savedAt - a.savedAt);
  }

  show(draft: Draft | undefined): void {
    this.#shown = draft;
    writeStored("sessionStorage", TAB_KEY, { shown: draft?.key, made: [...this.#made] });
  }

  /** Saves a change to the shown draft. */
  edit(text: string, ran: string): void {
    if (text.trim() === "") return this.show(undefined);
    const key = this.#writableKey() ?? `${PREFIX}:${Math.random().toString(36).slice(2)}`;
    this.#made.add(key);
    this.#write({ key, text, ran, savedAt: Date.now() });
  }

  /** Saves another program, and leaves the shown draft as it is. */
  add(text: string, ran: string): void {
    const same = this.list().find((draft) => draft.text === text);
    if (same !== undefined) return this.#write({ ...same, savedAt: Date.now() });
    this.show(undefined);
    this.edit(text, ran);
  }

  /** Records which program's run is on screen beside the shown draft. */
  setRan(ran: string): void {
    const stored = this.#shown && this.#read(this.#shown.key);
    if (stored !== undefined && stored.text === this.#shown?.text && stored.ran !== ran)
      this.#write({ ...stored, ran });
  }

  remove({ key }: Draft): void {
    this.#unsaved.delete(key);
    removeStored("localStorage", key);
    this.#flush();
    if (this.#shown?.key === key) this.show(undefined);
  }

  /** A duplicated tab inherits the list of drafts that this one made, so the stored text is compared too. */
  #writableKey(): string | undefined {
    if (this.#shown === undefined) return undefined;
    const { key, text } = this.#shown;
    return this.#made.has(key) && this.#read(key)?.text === text ? key : undefined;
  }

  #read(key: string): Draft | undefined {
    const stored = v.safeParse(DraftSchema, readStored("localStorage", key));
    return this.#unsaved.get(key) ?? (stored.success ? { ...stored.output, key } : undefined);
  }

  #write(draft: Draft): void {
    this.#unsaved.set(draft.key, draft);
    this.#flush();
    this.show(draft);
  }

  /** Room may have been freed since a draft was refused, so each write and each deletion tries those again. */
  #flush(): void {
    for (const { key, ...fields } of this.#unsaved.values())
      if (writeStored("localStorage", key, fields)) this.#unsaved.delete(key);
    setUnsaved(this, this.hasUnsaved);
  }
}

export const drafts = new Drafts();

const TITLE_MAX = 40;

/** Most programs begin with the same imports, so the first other line names a draft. */
export function titleOf({ text }: Draft): string {
  const line = text.split("\n").find((one) => /\p{L}/u.test(one) && !/^\s*import\b/.test(one)) ?? text;
  const title = line.replace(/^[\s/*]+/, "").trim();
  return title.length > TITLE_MAX ? `${title.slice(0, TITLE_MAX)}…` : title;
}
