/** Carries out one statement. What becomes of its transaction is for `database.ts`. */
import { fail, leftOut } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { isVisible } from "./heap.ts";
import { LOCK_MODES } from "./modes.ts";
import { assigned, firstTwice, planChange, planInsert } from "./modify.ts";
import type { Result } from "./protocol.ts";
import { NO_TABLES } from "./scope.ts";
import { planSelect, typed } from "./select.ts";
import type { Statement, StatementOf } from "./sql/ast.ts";
import { begin, discardAll, set, shownSetting } from "./utility.ts";
import { typeNamed } from "./values.ts";

export function execute(run: Execution, statement: Statement): Result {
  const { block } = run.transaction;
  if (block === "failed" && statement.is !== "COMMIT" && statement.is !== "ROLLBACK")
    fail("25P02", "current transaction is aborted, commands ignored until end of transaction block");
  switch (statement.is) {
    case "SELECT":
      return reading(run, () => planSelect(run, statement));
    case "INSERT":
      return reading(run, () => planInsert(run, statement));
    case "UPDATE":
    case "DELETE":
      return reading(run, () => planChange(run, statement));
    case "SHOW":
      return { tag: "SHOW", columns: [[statement.name, "text"]], rows: [[shownSetting(run, statement.name)]] };
    case "COMMIT":
    case "ROLLBACK":
      if (block === "implicit") run.say("WARNING", "25P01", "there is no transaction in progress");
      return { tag: block === "failed" ? "ROLLBACK" : statement.is };
    case "BEGIN":
    case "START TRANSACTION":
    case "SET TRANSACTION":
      begin(run, statement);
      return { tag: statement.is === "SET TRANSACTION" ? "SET" : statement.is };
    case "SET":
    case "RESET":
      set(run, statement);
      break;
    case "DISCARD ALL":
      discardAll(run);
      break;
    case "LOCK TABLE":
      lockTable(run, statement);
      break;
    case "CREATE TABLE":
      createTable(run, statement);
      break;
    case "DROP TABLE":
      dropTable(run, statement);
  }
  return { tag: statement.is };
}

/** Planning may wait for a table. READ COMMITTED sees what happened meanwhile, and REPEATABLE READ does not. */
function reading(run: Execution, plan: () => () => Result): Result {
  run.takeSnapshot();
  const carryOut = plan();
  run.takeSnapshot();
  return carryOut();
}

function lockTable(run: Execution, { name, mode, nowait }: StatementOf<"LOCK TABLE">): void {
  if (run.db.isStandby && LOCK_MODES.indexOf(mode) > LOCK_MODES.indexOf("RowExclusive"))
    fail("25006", "cannot execute LOCK TABLE during recovery");
  if (!run.isInBlock) fail("25P01", "LOCK TABLE can only be used in transaction blocks");
  run.open(name, mode, nowait);
}

function createTable(run: Execution, { is, name, lenient, columns: given }: StatementOf<"CREATE TABLE">): void {
  run.mustBeWritable(is);
  run.takeSnapshot();
  const { heap } = run.db;
  const namesakes = heap.tables.filter((table) => table.name === name);
  if (namesakes.some((table) => isVisible(table, run.transaction.xid, heap.commits))) {
    const message = `relation "${name}" already exists`;
    return lenient ? run.say("NOTICE", "42P07", `${message}, skipping`) : fail("42P07", message);
  }
  if (namesakes.some(({ removed }) => removed === null)) leftOut("two transactions that create the same table");
  const columns = given.map((column) => ({ ...column, type: typeNamed(column.type) }));
  const twice = firstTwice(columns.map((column) => column.name));
  if (columns.filter(({ key }) => key === "primary").length > 1)
    fail("42P16", `multiple primary keys for table "${name}" are not allowed`);
  if (twice !== undefined) fail("42701", `column "${twice}" specified more than once`);
  for (const column of columns)
    if (column.default !== null) assigned(typed(run, NO_TABLES, column.default), column, "default expression");
  heap.tables.push({
    id: heap.nextId++,
    name,
    columns,
    versions: [],
    rowLocks: [],
    made: { xid: run.xid(), commit: null },
    removed: null,
  });
}

function dropTable(run: Execution, { is, name, lenient }: StatementOf<"DROP TABLE">): void {
  run.mustBeWritable(is);
  run.takeSnapshot();
  const table = run.find(name, "AccessExclusive");
  if (table !== undefined) table.removed = { xid: run.xid(), commit: null };
  else if (lenient) run.say("NOTICE", "00000", `table "${name}" does not exist, skipping`);
  else fail("42P01", `table "${name}" does not exist`);
}
