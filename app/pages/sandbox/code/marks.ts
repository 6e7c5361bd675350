/** What the editor draws on the code: the clients' letters and the breakpoints in its gutter, and notes under lines. */
import { type EditorState, type Extension, type Range, RangeSet, StateEffect, StateField } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  EditorView,
  gutter,
  GutterMarker,
  keymap,
  lineNumberMarkers,
  lineNumbers,
  WidgetType,
} from "@codemirror/view";

/** Lines count from 1. */
export interface ClientMark {
  readonly line: number;
  readonly name: string;
  readonly kind: "holder" | "stale" | "plain";
}

export interface LineNote {
  readonly line: number;
  /** Without a title, the line is only marked. */
  readonly title?: string;
  readonly text?: string;
  readonly action?: string;
}

export const setClients = StateEffect.define<readonly ClientMark[]>();
export const setNotes = StateEffect.define<readonly LineNote[]>();
const toggleBreakpoint = StateEffect.define<number>();

function element(tag: string, className: string, ...children: (string | Node)[]): HTMLElement {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...children);
  return made;
}

class Letter extends GutterMarker {
  readonly #key: string;

  constructor(kind: string, name: string) {
    super();
    this.#key = `${kind} ${name}`;
  }

  override eq(other: Letter): boolean {
    return other.#key === this.#key;
  }

  override toDOM(): Node {
    const [kind = "", name = ""] = this.#key.split(" ");
    return element("span", `letter ${kind}`, name);
  }
}

class Note extends WidgetType {
  readonly #note: LineNote;
  readonly #onAction: (note: LineNote) => void;

  constructor(note: LineNote, onAction: (note: LineNote) => void) {
    super();
    [this.#note, this.#onAction] = [note, onAction];
  }

  override eq(other: Note): boolean {
    return JSON.stringify(other.#note) === JSON.stringify(this.#note);
  }

  toDOM(): HTMLElement {
    const { title = "", text = "", action } = this.#note;
    const button = element("button", "", action ?? "");
    button.addEventListener("click", () => this.#onAction(this.#note));
    return element("div", "note", element("b", "", title), " ", text, " ", action === undefined ? "" : button);
  }
}

const BREAKPOINT = new (class extends GutterMarker {
  override elementClass = "breakpoint";
})();

/** Marks come for one text, so an edit removes them. */
function fieldOf<Mark extends { readonly line: number }>(
  effect: typeof setClients | typeof setNotes,
): StateField<readonly Mark[]> {
  return StateField.define<readonly Mark[]>({
    create: () => [],
    update(marks, { effects, docChanged, newDoc }) {
      const given = effects.findLast((one) => one.is(effect as typeof setNotes))?.value as readonly Mark[] | undefined;
      return (
        given?.map((mark) => ({ ...mark, line: Math.min(Math.max(1, mark.line), newDoc.lines) })) ??
        (docChanged ? [] : marks)
      );
    },
  });
}

const clients = fieldOf<ClientMark>(setClients);
const notes = fieldOf<LineNote>(setNotes);

const breakpoints = StateField.define<RangeSet<GutterMarker>>({
  create: () => RangeSet.empty as RangeSet<GutterMarker>,
  update(before, { effects, changes, newDoc }) {
    const lines = new Set(positionsIn(before.map(changes)).map((at) => newDoc.lineAt(at).from));
    const toggled = effects.find((one) => one.is(toggleBreakpoint))?.value;
    if (toggled === undefined && changes.empty) return before;
    if (toggled !== undefined && !lines.delete(toggled)) lines.add(toggled);
    return RangeSet.of(
      Array.from(lines, (at) => BREAKPOINT.range(at)),
      true,
    );
  },
  provide: (field) => lineNumberMarkers.from(field),
});

function positionsIn(set: RangeSet<GutterMarker>): number[] {
  const positions: number[] = [];
  for (const cursor = set.iter(); cursor.value !== null; cursor.next()) positions.push(cursor.from);
  return positions;
}

export const breakpointLines = (state: EditorState): number[] =>
  positionsIn(state.field(breakpoints)).map((at) => state.doc.lineAt(at).number);

function decorationsOf(state: EditorState, onAction: (note: LineNote) => void): DecorationSet {
  const ranges: Range<Decoration>[] = state
    .field(clients)
    .map(({ line }) => Decoration.line({ class: "current" }).range(state.doc.line(line).from));
  for (const note of state.field(notes)) {
    const { from, to, text } = state.doc.line(note.line);
    ranges.push(Decoration.line({ class: "broken" }).range(from));
    if (text.trim() !== "")
      ranges.push(Decoration.mark({ class: "underlined" }).range(to - text.trimStart().length, to));
    if (note.title !== undefined)
      ranges.push(Decoration.widget({ widget: new Note(note, onAction), block: true, side: 1 }).range(to));
  }
  return Decoration.set(ranges, true);
}

export function marks(onAction: (note: LineNote) => void): Extension {
  const toggleAt = (view: EditorView, at: number): boolean => {
    view.dispatch({ effects: toggleBreakpoint.of(view.state.doc.lineAt(at).from) });
    return true;
  };
  const domEventHandlers = { mousedown: (view: EditorView, { from }: { from: number }) => toggleAt(view, from) };
  const letters = ({ state }: EditorView): RangeSet<GutterMarker> => {
    const all = [
      ...state.field(clients),
      ...state.field(notes).map(({ line }) => ({ line, kind: "cross", name: "✕" })),
    ];
    return RangeSet.of(
      all.map(({ line, kind, name }) => new Letter(kind, name).range(state.doc.line(line).from)),
      true,
    );
  };
  return [
    clients,
    notes,
    breakpoints,
    lineNumbers({ domEventHandlers }),
    gutter({ class: "letters", markers: letters, domEventHandlers }),
    EditorView.decorations.compute([clients, notes], (state) => decorationsOf(state, onAction)),
    keymap.of([{ key: "F9", run: (view) => toggleAt(view, view.state.selection.main.head) }]),
  ];
}
