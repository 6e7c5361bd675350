/** What somebody asks by hand, as it comes from a story or a link, and what they are answered. */

export type Given = Readonly<Record<string, unknown>>;

export interface Terminal {
  /** Made whole and typed, as a client library would. What none could send is refused with the field that is wrong. */
  readonly order: (given: Given) => object;
  /** What came back, as the system's own terminal would have it in a line. */
  readonly inOneLine: (body: object) => string;
  /** Where answers tell the store's revision. */
  readonly revisionIn?: (body: object) => number | null;
}

export function refuse(field: string, must: string): never {
  throw new Error(`${field} must be ${must}`);
}

export function isRecord(value: unknown): value is Given {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export interface Printed {
  readonly type: "terminal-printed";
  readonly text: string;
  /** Of what was typed. */
  readonly isEcho: boolean;
  /** From now on; null while it waits for an answer. */
  readonly prompt: string | null;
}

declare module "../../sim/events.ts" {
  interface Events {
    terminal: Printed;
  }
}
