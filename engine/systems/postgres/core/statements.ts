/** Executes one statement. `database.ts` commits or aborts its transaction. */
import { fail } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { LOCK_MODES } from "./modes.ts";
import { planChange, planInsert } from "./modify.ts";
import type { PgResult } from "./protocol.ts";
import { createIndex, createTable, dropTable } from "./schema.ts";
import { planSelect } from "./select.ts";
import type { Statement, StatementOf } from "./sql/ast.ts";
import { begin, discardAll, set, shownSetting } from "./utility.ts";

export function execute(run: Execution, statement: Statement): PgResult {
  const { block } = run.transaction;
  if (block === "failed" && statement.is !== "COMMIT" && statement.is !== "ROLLBACK")
    fail("25P02", "current transaction is aborted, commands ignored until end of transaction block");
  switch (statement.is) {
    case "SELECT":
      return planAndRun(run, () => planSelect(run, statement));
    case "INSERT":
      return planAndRun(run, () => planInsert(run, statement));
    case "UPDATE":
    case "DELETE":
      return planAndRun(run, () => planChange(run, statement));
    case "SHOW":
      return { tag: "SHOW", columns: [[statement.name, "text"]], rows: [[shownSetting(run, statement.name)]] };
    case "COMMIT":
    case "ROLLBACK":
      if (block === "implicit") run.sendNotice("WARNING", "25P01", "there is no transaction in progress");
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
    case "CREATE INDEX":
    case "ALTER TABLE":
      createIndex(run, statement);
      break;
    case "DROP TABLE":
      dropTable(run, statement);
  }
  return { tag: statement.is };
}

/**
 * Plans and runs a statement that reads data. Planning may wait for a table lock: READ COMMITTED sees the commits made
 * during that wait, and REPEATABLE READ does not.
 */
function planAndRun(run: Execution, plan: () => () => PgResult): PgResult {
  run.takeSnapshot();
  const carryOut = plan();
  run.takeSnapshot();
  for (const scan of run.scans) scan();
  return carryOut();
}

function lockTable(run: Execution, { name, mode, nowait }: StatementOf<"LOCK TABLE">): void {
  if (run.db.isStandby && LOCK_MODES.indexOf(mode) > LOCK_MODES.indexOf("RowExclusive"))
    fail("25006", "cannot execute LOCK TABLE during recovery");
  if (!run.isInBlock) fail("25P01", "LOCK TABLE can only be used in transaction blocks");
  run.open(name, mode, nowait);
}
