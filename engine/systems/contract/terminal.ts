/** The interface for manual requests to a system. They come as untyped data from a story or a link. */

export type RawRequest = Readonly<Record<string, unknown>>;

export interface TerminalAdapter {
  /**
   * Validates a request and fills in defaults, as a client library would. Throws an error that names an invalid field.
   */
  readonly order: (given: RawRequest) => object;
  /** Formats a response as one line, in the style of the system's own CLI. */
  readonly inOneLine: (body: object) => string;
  /** Extracts the store's revision, if the system's responses have one. */
  readonly revisionIn?: (body: object) => number | null;
}

export function refuse(field: string, must: string): never {
  throw new Error(`${field} must be ${must}`);
}

export function isRecord(value: unknown): value is RawRequest {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export interface TerminalOutput {
  readonly type: "terminal-printed";
  readonly text: string;
  /** True if the text is an echo of the user's input. */
  readonly isEcho: boolean;
  /** The new prompt, or null while the terminal waits for a response. */
  readonly prompt: string | null;
}

declare module "../../bus/events.ts" {
  interface Events {
    terminal: TerminalOutput;
  }
}
