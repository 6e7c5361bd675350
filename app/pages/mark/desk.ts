/** The state of the marking page for one challenge, which it keeps in the browser's storage. */
import { createStore } from "zustand/vanilla";
import { fingerprintOf, type NamedChallenge } from "../../shared/challenge/file.ts";
import { readStored, removeStored, writeStored } from "../../shared/storage.ts";
import { setUnsaved } from "../../shared/unsaved.ts";
import { type Reading, readListFile } from "./code-pages.ts";
import { readList } from "./list.ts";
import { Marking } from "./marking.ts";
import { keepList, type KeptList, keptLists, prefixOf } from "./stored-lists.ts";

const TITLE_LENGTH_MAX = 60;

interface State {
  /** The choices for a file whose code page the teacher has yet to name. */
  readonly readings: readonly Reading[];
  /** The list in the text box. */
  readonly pasted: KeptList | undefined;
  /** The list in the results. */
  readonly marked: KeptList | undefined;
  readonly kept: readonly KeptList[];
  readonly isUnsaved: boolean;
}

export class Desk {
  readonly store = createStore<State>(() => ({
    readings: [],
    pasted: undefined,
    marked: undefined,
    kept: [],
    isUnsaved: false,
  }));
  readonly marking: Marking;
  readonly #prefix: string;
  /** The lists whose latest state is not in storage. */
  readonly #unsaved = new WeakSet<KeptList>();
  /** Typing replaces only the text that this page has stored, because another tab may have pasted any other. */
  #ownDraft: string | undefined;

  /** A reloaded tab gets its own lists back, and a new tab gets the latest. */
  constructor(named: NamedChallenge) {
    this.marking = new Marking(named, () => this.#keep(this.store.getState().marked));
    this.#prefix = prefixOf(named);
    const kept = keptLists(this.#prefix);
    const keys = readStored("sessionStorage", this.#prefix);
    const own = Array.isArray(keys) ? keys.map((key) => kept.find((list) => list.key === key)) : undefined;
    const pasted = own ? own[0] : kept.find(({ isMarked }) => !isMarked);
    const marked = own?.[1] ?? kept.find(({ isMarked }) => isMarked);
    this.store.setState({ kept, pasted });
    if (marked) this.mark(marked.text);
    else this.#keep();
  }

  async openFile(file: Blob): Promise<void> {
    const read = await readListFile(file);
    this.dismissReadings();
    if ("text" in read) this.mark(read.text);
    else if ("problem" in read) this.marking.start(read.problem);
    else this.store.setState(read);
  }

  dismissReadings(): void {
    this.store.setState({ readings: [] });
    this.marking.store.setState({ problem: null });
  }

  type(text: string): void {
    const replaced = keptLists(this.#prefix).find(({ key, isMarked }) => key === this.#ownDraft && !isMarked);
    if (replaced) removeStored("localStorage", replaced.key);
    const key = this.#keyOf(text);
    const known = keptLists(this.#prefix).find((list) => list.key === key);
    const title = text.trim().slice(0, TITLE_LENGTH_MAX);
    const draft = { key, text, title, savedAt: Date.now(), isMarked: false, verdicts: new Map() };
    this.#ownDraft = known ? undefined : key;
    this.store.setState({ pasted: known ?? (text === "" ? undefined : draft) });
    this.#keep(draft);
  }

  mark(text: string): void {
    this.dismissReadings();
    const list = readList(text);
    if (typeof list === "string") return this.marking.start(list);
    const { kept, pasted } = this.store.getState();
    const { verdicts } = this.marking;
    for (const [answer, verdict] of kept.flatMap((one) => [...one.verdicts])) verdicts.set(answer, verdict);
    const names = list.entries.flatMap(({ name }) => name || []);
    const title = (names.join(", ") || text.trim()).slice(0, TITLE_LENGTH_MAX);
    const marked = { key: this.#keyOf(text), text, title, savedAt: Date.now(), isMarked: true, verdicts };
    this.store.setState({ marked, pasted: pasted?.key === marked.key ? marked : pasted });
    this.#keep(marked);
    this.marking.start(list);
  }

  open(list: KeptList): void {
    if (list.isMarked) return this.mark(list.text);
    this.#ownDraft = undefined;
    this.type(list.text);
  }

  delete({ key }: KeptList): void {
    removeStored("localStorage", key);
    this.#close((list) => list.key === key);
    this.refresh();
  }

  /** Closes a list that another tab has deleted, and tries again to save, because there may be room now. */
  readonly refresh = (): void => {
    const keys = new Set(keptLists(this.#prefix).map(({ key }) => key));
    this.#close((list) => !keys.has(list.key) && !this.#unsaved.has(list));
    this.#keep();
  };

  #keyOf(text: string): string {
    return this.#prefix + fingerprintOf([text]);
  }

  #close(isGone: (list: KeptList) => boolean): void {
    const { pasted, marked } = this.store.getState();
    if (pasted && isGone(pasted)) this.store.setState({ pasted: undefined });
    if (!marked || !isGone(marked)) return;
    this.store.setState({ marked: undefined });
    this.marking.verdicts.clear();
    this.marking.start({ headings: [], entries: [] });
  }

  /** Writes each open list that has changed or could not be saved before. */
  #keep(changed?: KeptList): void {
    if (changed) this.#unsaved.add(changed);
    const { pasted, marked } = this.store.getState();
    const open = [pasted, marked].filter((list) => list !== undefined);
    for (const list of open) if (this.#unsaved.has(list) && keepList(list)) this.#unsaved.delete(list);
    const isUnsaved = open.some((list) => this.#unsaved.has(list));
    writeStored("sessionStorage", this.#prefix, [pasted?.key, marked?.key]);
    setUnsaved(this, isUnsaved);
    this.store.setState({ kept: keptLists(this.#prefix), isUnsaved });
  }
}
