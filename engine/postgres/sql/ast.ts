/** The part of SQL that locks need, as plain data. */
import type { LockMode, RowMode } from "../modes.ts";
import type { Type } from "../values.ts";

export type Expression =
  | { readonly is: "literal"; readonly type: Type; readonly text: string | null }
  | { readonly is: "column"; readonly table: string | null; readonly name: string }
  | { readonly is: "binary"; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly is: "not" | "null" | "minus"; readonly of: Expression }
  | { readonly is: "cast"; readonly of: Expression; readonly type: string }
  | { readonly is: "call"; readonly name: string; readonly args: readonly Expression[] }
  | { readonly is: "count" }
  | { readonly is: "scalar" | "exists"; readonly select: Select }
  | { readonly is: "in"; readonly of: Expression; readonly select: Select };

export type Target = "*" | { readonly value: Expression; readonly as: string | null };
export type Assignment = readonly [column: string, value: Expression];
export type Patience = "wait" | "nowait" | "skip";
export type Isolation = "read uncommitted" | "read committed" | "repeatable read";

export interface TableName {
  readonly name: string;
  readonly as: string;
}

export interface Select {
  readonly is: "SELECT";
  readonly targets: readonly Target[];
  readonly from: TableName | null;
  readonly where: Expression | null;
  readonly order: readonly { readonly by: Expression; readonly descending: boolean }[];
  readonly limit: Expression | null;
  readonly locking: { readonly mode: RowMode; readonly patience: Patience } | null;
}

export interface OnConflict {
  readonly column: string | null;
  /** Null: DO NOTHING. */
  readonly set: readonly Assignment[] | null;
  readonly where: Expression | null;
}

export interface Insert {
  readonly is: "INSERT";
  readonly table: TableName;
  readonly columns: readonly string[] | null;
  readonly rows: readonly (readonly Expression[])[];
  readonly conflict: OnConflict | null;
  readonly returning: readonly Target[];
}

export interface Change {
  readonly is: "UPDATE" | "DELETE";
  readonly table: TableName;
  readonly set: readonly Assignment[];
  readonly where: Expression | null;
  readonly returning: readonly Target[];
}

export interface ColumnDefinition {
  readonly name: string;
  readonly type: string;
  readonly key: "primary" | "unique" | null;
  readonly notNull: boolean;
  readonly default: Expression | null;
}

export type Statement =
  | Select
  | Insert
  | Change
  | { readonly is: "BEGIN" | "START TRANSACTION" | "SET TRANSACTION"; readonly isolation: Isolation | null }
  | { readonly is: "COMMIT" | "ROLLBACK" | "DISCARD ALL" }
  /** `value` null: its default. */
  | { readonly is: "SET" | "RESET"; readonly name: string; readonly value: string | null; readonly local: boolean }
  | { readonly is: "SHOW"; readonly name: string }
  | { readonly is: "LOCK TABLE"; readonly name: string; readonly mode: LockMode; readonly nowait: boolean }
  /** `lenient`: IF NOT EXISTS, IF EXISTS. */
  | {
      readonly is: "CREATE TABLE";
      readonly name: string;
      readonly lenient: boolean;
      readonly columns: readonly ColumnDefinition[];
    }
  | { readonly is: "DROP TABLE"; readonly name: string; readonly lenient: boolean };

export type StatementOf<Kind extends Statement["is"]> = Statement & { readonly is: Kind };
