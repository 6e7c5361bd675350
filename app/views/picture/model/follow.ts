import type { ProcessId } from "../../../../engine/index.ts";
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

interface Related {
  /** That of an entry or a write. */
  readonly id: string;
  readonly owner: ProcessId | null;
  readonly keys: readonly string[];
}

/** What belongs to the followed item, in a system in which a key never changes its owner. */
export function marksAmong(followed: Followed | null, writes: readonly Related[]): Marks {
  if (followed === null) return NO_MARKS;
  const { kind, id } = followed;
  const related = writes.filter((one) =>
    kind === "key" ? one.keys.includes(id) : (kind === "client" ? one.owner : one.id) === id,
  );
  return {
    ...NO_MARKS,
    client: new Set(related.flatMap(({ owner }) => owner ?? [])),
    key: new Set(related.flatMap(({ keys }) => keys)),
    entry: new Set(related.map((one) => one.id)),
    [kind]: new Set([id]),
  };
}
