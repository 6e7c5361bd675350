/** Session statements: SET, SHOW, BEGIN and DISCARD ALL. None of them blocks. */
import { fail } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { release } from "./locks.ts";
import { RELEASE } from "./protocol.ts";
import { settingFrom, settingNamed, type PgSettings, settingText } from "./settings.ts";
import type { StatementOf } from "./sql/ast.ts";

function change({ session, transaction, now }: Execution, part: Partial<PgSettings>, isLocal: boolean): void {
  if (session.settings.transaction_timeout === 0) transaction.timedFrom = now.mono;
  session.settings = { ...session.settings, ...part };
  if (!isLocal) transaction.ifCommitted = { ...transaction.ifCommitted, ...part };
}

export function setSetting(run: Execution, called: string, text: string | null, isLocal: boolean): void {
  const name = settingNamed(called);
  change(run, { [name]: text === null ? run.session.atLogin[name] : settingFrom(name, text) }, isLocal);
}

export function shownSetting({ session, transaction }: Execution, name: string): string {
  if (name === "server_version") return RELEASE;
  return name === "transaction_isolation" ? transaction.isolation : settingText(session.settings, settingNamed(name));
}

function warnOutsideBlock(run: Execution, what: string): void {
  if (!run.isInBlock) run.sendNotice("WARNING", "25P01", `${what} can only be used in transaction blocks`);
}

export function set(run: Execution, { is, name, value, local }: StatementOf<"SET" | "RESET">): void {
  if (local) warnOutsideBlock(run, "SET LOCAL");
  if (is === "RESET" && name === "all") change(run, run.session.atLogin, false);
  else setSetting(run, name, value, local);
}

export function begin(
  run: Execution,
  { is, isolation }: StatementOf<"BEGIN" | "START TRANSACTION" | "SET TRANSACTION">,
): void {
  const { transaction } = run;
  if (is === "SET TRANSACTION") warnOutsideBlock(run, is);
  else if (transaction.block === "explicit")
    run.sendNotice("WARNING", "25001", "there is already a transaction in progress");
  if (isolation !== null && isolation !== transaction.isolation && transaction.snapshot !== null)
    fail("25001", "SET TRANSACTION ISOLATION LEVEL must be called before any query");
  transaction.isolation = isolation ?? transaction.isolation;
  if (is !== "SET TRANSACTION") transaction.block = "explicit";
}

export function discardAll(run: Execution): void {
  if (run.isInBlock) fail("25001", "DISCARD ALL cannot run inside a transaction block");
  change(run, run.session.atLogin, false);
  release(run.db.locks, run.session.pid, ({ kind }) => kind === "advisory");
}
