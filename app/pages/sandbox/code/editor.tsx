/** CodeMirror, as a controlled component. */
import { autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { javascript, javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { Annotation, type ChangeSet, Compartment, Transaction } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { type KeyboardEvent, useEffect, useEffectEvent, useRef, useState } from "react";
import css from "./code.module.css";
import { completeProgram } from "./completions.ts";
import { breakpointLines, type ClientMark, type LineNote, marks, setClients, setNotes } from "./marks.ts";
import { THEME } from "./theme.ts";

interface Props {
  readonly text: string;
  readonly label: string;
  /** A hidden editor keeps its history, its breakpoints and its size. */
  readonly isHidden?: boolean;
  readonly clients: readonly ClientMark[];
  readonly notes: readonly LineNote[];
  /** The offset in `text` that is scrolled to the top when the page replaces the text. Default: 0. */
  readonly opensAt?: number;
  /** A line to keep in view. */
  readonly shownLine: number | undefined;
  /** @param isWhole nothing of the previous text is left, as after pasting over all of it */
  readonly onEdit: (text: string, isWhole: boolean) => void;
  readonly onBreakpoints: (lines: readonly number[]) => void;
  /** A note's button was pressed. */
  readonly onAction: (note: LineNote) => void;
}

const fromPage = Annotation.define<true>();
const labelled = new Compartment();
/** When Chrome itself replaces highlighted text or inserts several lines, it adds inline styles, which the page's policy refuses with an error. */
const replacesLines = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    const { doc, selection } = view.state;
    const isOneLine = selection.main.to <= doc.lineAt(selection.main.from).to && data?.includes("\n") !== true;
    // CodeMirror wraps a selection in a typed bracket or quote.
    const keepsText = selection.main.empty || /^[([{'"`]$/.test(data ?? "");
    if (inputType !== "insertText" || (isOneLine && keepsText)) return false;
    view.dispatch(view.state.replaceSelection(data ?? ""), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});
/** In pixels. A note may be about to appear under the line. */
const NOTE_HEIGHT = 96;

function replacesAll(changes: ChangeSet): boolean {
  let kept = 0;
  changes.iterGaps((_before, _after, length) => (kept += length));
  return kept === 0;
}

export function Editor({ text, label, isHidden, clients, notes, opensAt = 0, shownLine, ...handlers }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const [edits, setEdits] = useState(0);
  const onEdit = useEffectEvent((next: string, isWhole: boolean) => {
    setEdits((count) => count + 1);
    handlers.onEdit(next, isWhole);
  });
  const onBreakpoints = useEffectEvent(handlers.onBreakpoints);
  const onAction = useEffectEvent(handlers.onAction);

  useEffect(() => {
    if (host.current === null) return undefined;
    // CodeMirror adds a style element to a document, which the page's policy forbids. In a shadow root it needs none.
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: "open" });
    const listener = EditorView.updateListener.of(({ state, startState, changes, docChanged, transactions }) => {
      if (docChanged && !transactions.some((one) => one.annotation(fromPage)))
        onEdit(state.doc.toString(), replacesAll(changes));
      if (String(breakpointLines(state)) !== String(breakpointLines(startState))) onBreakpoints(breakpointLines(state));
    });
    const extensions = [
      marks((note) => onAction(note)),
      [history(), indentOnInput(), bracketMatching(), closeBrackets(), autocompletion({ icons: false })],
      [javascript({ typescript: true }), javascriptLanguage.data.of({ autocomplete: completeProgram })],
      keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
      [EditorView.lineWrapping, THEME, labelled.of([]), listener, replacesLines],
    ];
    const made = (view.current = new EditorView({ root, parent: root, extensions }));
    return () => made.destroy();
  }, []);

  useEffect(() => {
    const { doc } = view.current?.state ?? {};
    if (doc === undefined || doc.toString() === text) return;
    // The first text cannot be undone. A later one can, so that choosing a starting point loses nothing.
    const annotations = [fromPage.of(true), Transaction.addToHistory.of(doc.length > 0)];
    view.current?.dispatch({ changes: { from: 0, to: doc.length, insert: text }, annotations });
    // In the same transaction, CodeMirror would clip the offset to the previous text.
    view.current?.dispatch({ effects: EditorView.scrollIntoView(opensAt, { y: opensAt > 0 ? "start" : "nearest" }) });
    // An edit can leave `text` as it was, as when the same module is pasted together with its driver.
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- the effect must run after such an edit too
  }, [text, edits, opensAt]);

  const [clientsKey, notesKey] = [JSON.stringify(clients), JSON.stringify(notes)];
  useEffect(() => {
    const effects = [
      setClients.of(JSON.parse(clientsKey) as ClientMark[]),
      setNotes.of(JSON.parse(notesKey) as LineNote[]),
    ];
    if (view.current?.state.doc.toString() === text) view.current.dispatch({ effects });
  }, [clientsKey, notesKey, text]);

  useEffect(() => {
    view.current?.dispatch({
      effects: labelled.reconfigure(EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" })),
    });
  }, [label]);

  useEffect(() => {
    const editor = view.current;
    if (editor === null || shownLine === undefined || shownLine > editor.state.doc.lines) return;
    // Only the editor scrolls. `scrollIntoView` would also move the page on a phone.
    const { top, bottom } = editor.lineBlockAt(editor.state.doc.line(shownLine).from);
    const { scrollTop, clientHeight } = editor.scrollDOM;
    const roomAbove = Math.max(0, clientHeight - NOTE_HEIGHT - editor.defaultLineHeight) / 2;
    if (top < scrollTop || bottom + NOTE_HEIGHT > scrollTop + clientHeight)
      editor.scrollDOM.scrollTo({ top: top - roomAbove });
  }, [shownLine]);

  // Outside the shadow root, the page's shortcuts cannot tell that a key was typed into a field.
  const keepKey = (event: KeyboardEvent): void => event.stopPropagation();
  // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys bubble up from the editor inside it
  return <div ref={host} className={css["editor"]} data-editor inert={isHidden} onKeyDown={keepKey} />;
}
