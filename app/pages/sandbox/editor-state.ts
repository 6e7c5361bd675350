/** What the rest of the sandbox knows about the editor, whose code loads on demand. */
import { create } from "zustand";

interface EditorState {
  /** The editor has been asked for, and its first run has not opened yet. */
  readonly isOpening: boolean;
  /** Undefined while the editor is closed. */
  readonly text?: string | undefined;
}

export const useEditorState = create<EditorState>(() => ({ isOpening: false }));
