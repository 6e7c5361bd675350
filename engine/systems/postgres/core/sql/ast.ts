/** The syntax tree of the supported SQL subset. */
import type { LockMode, RowMode } from "../modes.ts";
import type { SqlType } from "../values.ts";

export type SqlExpression =
  | { readonly is: "literal"; readonly type: SqlType; readonly text: string | null }
  | { readonly is: "column"; readonly table: string | null; readonly name: string }
  | { readonly is: "binary"; readonly operator: string; readonly left: SqlExpression; readonly right: SqlExpression }
  | { readonly is: "not" | "null" | "minus"; readonly of: SqlExpression }
  | ({ readonly is: "cast"; readonly of: SqlExpression } & TypeName)
  | {
      readonly is: "case";
      readonly whens: readonly (readonly [SqlExpression, SqlExpression])[];
      readonly otherwise: SqlExpression;
    }
  /** `of = ANY (array)`. */
  | { readonly is: "any"; readonly of: SqlExpression; readonly array: SqlExpression }
  | { readonly is: "call"; readonly name: string; readonly args: readonly SqlExpression[] }
  | { readonly is: "count" | "default" }
  | { readonly is: "scalar" | "exists"; readonly select: Select }
  | { readonly is: "in"; readonly of: SqlExpression; readonly select: Select };

export interface TypeName {
  readonly type: string;
  /** The type modifiers: the numbers in `varchar(64)` or `numeric(10, 2)`. */
  readonly modifiers?: readonly number[];
}

export type SqlTarget =
  "*" | { readonly allOf: string } | { readonly value: SqlExpression; readonly as: string | null };
export type Assignment = readonly [column: string, value: SqlExpression];
export type LockWaitPolicy = "wait" | "nowait" | "skip";
export type SqlIsolation = "read uncommitted" | "read committed" | "repeatable read";

export interface TableName {
  readonly name: string;
  readonly as: string;
}

export type FromItem = TableName | { readonly select: Select; readonly as: string };

/** A joined FROM item. `on` is null for a comma or CROSS JOIN. */
export interface Join {
  readonly item: FromItem;
  readonly on: SqlExpression | null;
  readonly isLeft: boolean;
}

export interface With {
  readonly with?: readonly { readonly name: string; readonly select: Select }[];
}

export interface Select extends With {
  readonly is: "SELECT";
  readonly targets: readonly SqlTarget[];
  readonly from: FromItem | null;
  readonly joins?: readonly Join[];
  readonly where: SqlExpression | null;
  readonly order: readonly {
    readonly by: SqlExpression;
    readonly descending: boolean;
    readonly nulls?: "first" | "last";
  }[];
  readonly limit: SqlExpression | null;
  readonly offset?: SqlExpression;
  readonly locking: {
    readonly mode: RowMode;
    readonly waitPolicy: LockWaitPolicy;
    readonly of?: readonly string[];
  } | null;
}

export interface OnConflict {
  /** The conflict target: the columns or the name of a unique key. Null matches any key. */
  readonly key: readonly string[] | string | null;
  /** The assignments of DO UPDATE, or null for DO NOTHING. */
  readonly set: readonly Assignment[] | null;
  readonly where: SqlExpression | null;
}

export interface Insert extends With {
  readonly is: "INSERT";
  readonly table: TableName;
  readonly columns: readonly string[] | null;
  readonly rows: readonly (readonly SqlExpression[])[] | Select;
  readonly conflict: OnConflict | null;
  readonly returning: readonly SqlTarget[];
}

export interface SqlUpdateOrDelete extends With {
  readonly is: "UPDATE" | "DELETE";
  readonly table: TableName;
  readonly set: readonly Assignment[];
  /** The tables after FROM or USING. */
  readonly others: readonly Join[];
  readonly where: SqlExpression | null;
  readonly returning: readonly SqlTarget[];
}

export interface IndexDefinition {
  /** Null if the name is to be generated. */
  readonly name: string | null;
  readonly kind: "primary" | "unique" | "plain";
  readonly columns: readonly string[];
}

export interface ColumnDefinition extends TypeName {
  readonly name: string;
  readonly key: "primary" | "unique" | null;
  readonly notNull: boolean;
  readonly default: SqlExpression | null;
  /** Marks a serial column, whose default comes from a sequence. */
  readonly isSerial?: true;
}

export type Statement =
  | Select
  | Insert
  | SqlUpdateOrDelete
  | { readonly is: "BEGIN" | "START TRANSACTION" | "SET TRANSACTION"; readonly isolation: SqlIsolation | null }
  | { readonly is: "COMMIT" | "ROLLBACK" | "DISCARD ALL" }
  /** A null `value` means the setting's default. */
  | { readonly is: "SET" | "RESET"; readonly name: string; readonly value: string | null; readonly local: boolean }
  | { readonly is: "SHOW"; readonly name: string }
  | { readonly is: "LOCK TABLE"; readonly name: string; readonly mode: LockMode; readonly nowait: boolean }
  /** `lenient` is set by IF NOT EXISTS or IF EXISTS. */
  | {
      readonly is: "CREATE TABLE";
      readonly name: string;
      readonly lenient: boolean;
      readonly columns: readonly ColumnDefinition[];
      readonly indexes: readonly IndexDefinition[];
    }
  | {
      readonly is: "CREATE INDEX" | "ALTER TABLE";
      readonly table: string;
      readonly lenient: boolean;
      readonly index: IndexDefinition;
    }
  | { readonly is: "DROP TABLE"; readonly name: string; readonly lenient: boolean };

export type StatementOf<Kind extends Statement["is"]> = Statement & { readonly is: Kind };
