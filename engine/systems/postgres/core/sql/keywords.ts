/** The reserved keywords, which cannot be identifiers. `catalog.ts` has the other keywords. */
import { isEngine8 } from "../engine8.ts";

export const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

export const RESERVED =
  words(`all analyse analyze and any array as asc asymmetric authorization binary both case cast check collate collation column
  concurrently constraint create cross current_catalog current_date current_role current_schema current_time current_timestamp
  current_user default deferrable desc distinct do else end except false fetch for foreign freeze from full grant group having ilike
  in initially inner intersect into is isnull join lateral leading left like limit localtime localtimestamp natural not notnull null
  offset on only or order outer overlaps placing primary references returning right select session_user similar some symmetric
  system_user table tablesample then to trailing true union unique user using variadic verbose when where window with`);

/** Names that need AS to label a column, because they can continue an expression or a type. */
export const NEEDS_AS = words(
  "char character day filter hour minute month over precision second varying within without year",
);

/** Quotes an identifier if PostgreSQL would quote it. */
export function quotedName(name: string): string {
  const isPlain = /^[a-z_][a-z\d_]*$/.test(name) && !RESERVED.has(name);
  return isPlain || isEngine8() ? name : `"${name.replaceAll('"', '""')}"`;
}

export const ENGINE_8 = {
  reserved:
    words(`and as asc create desc do else end false for from in into is limit not null on or order primary returning
    select table then to true unique user when where`),
  /** Further reserved words, which engine 8 reports as unsupported. */
  beyond:
    words(`all any array between case cast check collate constraint cross current_date current_user default distinct except
    fetch foreign full group having ilike inner intersect join lateral left like natural offset only references right similar union
    using window with [ ^ ~ & | # @ $ . =>`),
  beyondUnreserved: words("at cascade chain filter generated nulls of over read zone"),
};
