/** Optional, system-specific parts of the view, and their deltas. Deltas and the store treat each part as opaque. */
import { share } from "../base/share.ts";

/** The view type of each part, by id. Each part augments this interface. */
export interface PartViews {}
export type PartId = keyof PartViews;

interface Identified {
  readonly id: unknown;
}

export interface TableChange<Item extends Identified = Identified> {
  readonly changed: readonly Item[];
  readonly gone?: readonly Item["id"][];
}

/** A list that loses items at its start and changes at its end. It keeps the slice `from`..`to`, and then has `added`. */
export interface HistoryChange<Item = unknown> {
  readonly from: number;
  readonly to: number;
  readonly added: readonly Item[];
}

type Table = ReadonlyMap<unknown, unknown>;

/** The changes to one part, as plain JSON. A keyframe includes all fields and tables. */
export interface PartChange<Shown> {
  /** Fields to replace. */
  readonly fields: { readonly [K in keyof Shown as Shown[K] extends Table ? never : K]?: Shown[K] };
  /** Changes to the part's maps. */
  readonly tables?: {
    readonly [K in keyof Shown]?: NonNullable<Shown[K]> extends ReadonlyMap<unknown, infer Item extends Identified>
      ? TableChange<Item>
      : never;
  };
  /** List items that replace the item with the same id. */
  readonly rows?: { readonly [K in keyof Shown]?: Shown[K] extends readonly Identified[] ? Shown[K] : never };
  /** Changes to long lists of past events. */
  readonly histories?: {
    readonly [K in keyof Shown]?: Shown[K] extends readonly (infer Item)[] ? HistoryChange<Item> : never;
  };
}

export type PartChanges = { readonly [Id in PartId]?: PartChange<PartViews[Id]> };
/** Null: the run has no such part. */
export type PartsShown = { readonly [Id in PartId]: PartViews[Id] | null };

/** The reducer for every part. Unchanged objects keep their identity, even across a keyframe (`whole`). */
export function applyPart<Shown>(
  before: Shown | null,
  { fields, tables = {}, rows = {}, histories = {} }: PartChange<Shown>,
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
  for (const [name, { from, to, added }] of Object.entries(histories as Record<string, HistoryChange>))
    after[name] = [...(after[name] as readonly unknown[]).slice(from, to), ...added];
  const isSame = Object.entries(after).every(([name, value]) => value === before?.[name as keyof Shown]);
  return (isSame ? before : after) as Shown;
}

/** Upserts `changed` and removes `gone`. Returns `before` itself if nothing changed. */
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
