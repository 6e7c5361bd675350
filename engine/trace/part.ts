/** Parts of the view besides the cluster's own. Deltas and the store know them by id, and nothing of what is in them. */
import { share } from "../base/share.ts";

/** The view of each part, by its id. Each adds its own, beside its type. */
export interface PartViews {}
export type PartId = keyof PartViews;

interface Identified {
  readonly id: unknown;
}

export interface TableChange<Item extends Identified = Identified> {
  readonly changed: readonly Item[];
  readonly gone?: readonly Item["id"][];
}

type Table = ReadonlyMap<unknown, unknown>;

/** What changed of a view, as plain JSON. In a keyframe: all its fields and tables. */
export interface PartChange<Shown> {
  /** In place of what they were. */
  readonly fields: { readonly [K in keyof Shown as Shown[K] extends Table ? never : K]?: Shown[K] };
  /** Its maps of items by id. */
  readonly tables?: {
    readonly [K in keyof Shown]?: Shown[K] extends ReadonlyMap<unknown, infer Item extends Identified>
      ? TableChange<Item>
      : never;
  };
  /** Items of its lists, each in place of the one with its id. */
  readonly rows?: { readonly [K in keyof Shown]?: Shown[K] extends readonly Identified[] ? Shown[K] : never };
}

export type PartChanges = { readonly [Id in PartId]?: PartChange<PartViews[Id]> };
/** Null: the run has no such part. */
export type PartsShown = { readonly [Id in PartId]: PartViews[Id] | null };

/** The one reducer for all parts. What did not change keeps its identity, also across a keyframe (`whole`). */
export function applyPart<Shown>(
  before: Shown | null,
  { fields, tables = {}, rows = {} }: PartChange<Shown>,
  whole: boolean,
): Shown {
  const after: Record<string, unknown> = { ...before };
  for (const [name, value] of Object.entries(fields)) after[name] = share(after[name], value);
  for (const [name, { changed, gone }] of Object.entries(tables as Record<string, TableChange>))
    after[name] = applyById((after[name] ?? new Map()) as ReadonlyMap<unknown, Identified>, changed, gone, whole);
  for (const [name, changed] of Object.entries(rows as Record<string, readonly Identified[]>))
    after[name] = (after[name] as readonly Identified[]).map((row) =>
      share(row, changed.find(({ id }) => id === row.id) ?? row),
    );
  const isSame = Object.entries(after).every(([name, value]) => value === before?.[name as keyof Shown]);
  return (isSame ? before : after) as Shown;
}

/** Puts `changed` and takes `gone` away; gives `before` back when nothing came of it. */
export function applyById<Id, Item extends { readonly id: Id }>(
  before: ReadonlyMap<Id, Item>,
  changed: readonly Item[] | undefined,
  gone: readonly Id[] | undefined,
  whole: boolean,
): ReadonlyMap<Id, Item> {
  if (!whole && changed === undefined && gone === undefined) return before;
  const after = new Map(whole ? [] : before);
  let same = true;
  for (const item of changed ?? []) {
    const old = before.get(item.id);
    const kept = share(old, item);
    after.set(item.id, kept);
    if (kept !== old) same = false;
  }
  for (const id of gone ?? []) if (after.delete(id)) same = false;
  return same && after.size === before.size ? before : after;
}
