import type { Followed } from "../../../shared/link/stack-focus.ts";

export type Marks = Readonly<Record<Followed["kind"], ReadonlySet<string>>>;

/** Only a live run has this. */
export interface Following {
  readonly followed: Followed | null;
  readonly marks: Marks;
  /** Follows a thing, or stops following it. */
  readonly toggle: (kind: Followed["kind"], id: string) => void;
}

export const NO_MARKS: Marks = { client: new Set(), key: new Set(), lease: new Set(), entry: new Set() };
