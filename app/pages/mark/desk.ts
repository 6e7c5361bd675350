/** The state of the marking page for one challenge. */
import { createStore } from "zustand/vanilla";
import type { NamedChallenge } from "../../shared/challenge/file.ts";
import { type Reading, readListFile } from "./code-pages.ts";
import { readList } from "./list.ts";
import { Marking } from "./marking.ts";

interface State {
  /** The choices for a file whose code page the teacher has yet to name. */
  readonly readings: readonly Reading[];
}

export class Desk {
  readonly store = createStore<State>(() => ({ readings: [] }));
  readonly marking: Marking;

  constructor(named: NamedChallenge) {
    this.marking = new Marking(named);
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

  mark(text: string): void {
    this.dismissReadings();
    this.marking.start(readList(text));
  }
}
