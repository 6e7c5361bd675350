/** A text replacement in one source file. */
export interface SourceMutation {
  readonly name: string;
  /** Relative to engine/. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
}
