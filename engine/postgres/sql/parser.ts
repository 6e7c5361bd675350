/** Reads the statements of one query. A mistake anywhere in it means that none of them runs. */
import { fail, leftOut } from "../errors.ts";
import { LOCK_MODES, type LockMode } from "../modes.ts";
import type { Assignment, Change, ColumnDefinition, Insert, Isolation, OnConflict, Statement } from "./ast.ts";
import { arithmetic, clause, expression, relationName, select, tableName, targets, typeName } from "./query.ts";
import { Tokens, words } from "./tokens.ts";

const OTHER_STATEMENTS =
  words(`alter analyze call checkpoint close cluster comment copy create deallocate declare discard do drop
  execute explain fetch grant import listen load merge move notify prepare reassign refresh reindex release revoke savepoint security
  table truncate unlisten vacuum values with`);

/** By their first words, which are taken. */
const READERS: Readonly<Record<string, (tokens: Tokens) => Statement>> = {
  select,
  insert,
  update: (tokens) => change(tokens, "UPDATE"),
  delete: (tokens) => change(tokens, "DELETE"),
  begin: (tokens) => {
    tokens.takesOne("work", "transaction");
    return { is: "BEGIN", isolation: isolation(tokens) };
  },
  "start transaction": (tokens) => ({ is: "START TRANSACTION", isolation: isolation(tokens) }),
  "set transaction": (tokens) => ({ is: "SET TRANSACTION", isolation: isolation(tokens) ?? tokens.refuse() }),
  commit: (tokens) => ending(tokens, "COMMIT"),
  end: (tokens) => ending(tokens, "COMMIT"),
  rollback: (tokens) => ending(tokens, "ROLLBACK"),
  abort: (tokens) => ending(tokens, "ROLLBACK"),
  set,
  reset: (tokens) => ({ is: "RESET", name: tokens.takesOne("all") ?? tokens.name(), value: null, local: false }),
  show: (tokens) => ({ is: "SHOW", name: tokens.name() }),
  "discard all": () => ({ is: "DISCARD ALL" }),
  lock,
  "create table": (tokens) => ({
    is: "CREATE TABLE",
    lenient: tokens.takes("if not exists"),
    name: relationName(tokens),
    columns: tokens.inBrackets(() => tokens.list(() => column(tokens))),
  }),
  "drop table": (tokens) => ({ is: "DROP TABLE", lenient: tokens.takes("if exists"), name: relationName(tokens) }),
};

export function parse(sql: string): Statement[] {
  const tokens = new Tokens(sql);
  const statements: Statement[] = [];
  while (tokens.next !== undefined) {
    if (tokens.takes(";")) continue;
    const first = tokens.next.typed.toLowerCase();
    const reader = READERS[tokens.takesOne(...Object.keys(READERS)) ?? ""];
    if (reader === undefined)
      return OTHER_STATEMENTS.has(first) ? leftOut(`this ${first.toUpperCase()} statement`) : tokens.refuse();
    statements.push(reader(tokens));
    if (tokens.next !== undefined) tokens.needs(";");
  }
  return statements;
}

function ending(tokens: Tokens, is: "COMMIT" | "ROLLBACK"): Statement {
  tokens.takesOne("work", "transaction");
  const more = tokens.takesOne("to", "and chain", "prepared");
  return more === undefined ? { is } : leftOut(`${is} ${more.toUpperCase()}`);
}

function isolation(tokens: Tokens): Isolation | null {
  if (!tokens.takes("isolation")) return null;
  tokens.needs("level");
  if (tokens.sees("serializable")) leftOut("SERIALIZABLE");
  return tokens.needsOne("read uncommitted", "read committed", "repeatable read");
}

function set(tokens: Tokens): Statement {
  const local = tokens.takesOne("local", "session") === "local";
  const name = tokens.name();
  tokens.needsOne("=", "to");
  if (tokens.takes("default")) return { is: "SET", name, value: null, local };
  const sign = tokens.takesOne("-") ?? "";
  return {
    is: "SET",
    name,
    local,
    value: sign + (tokens.takesKind("string", "number", "word", "name") ?? tokens.refuse()),
  };
}

function lock(tokens: Tokens): Statement {
  tokens.takes("table");
  const name = relationName(tokens);
  const phrases = LOCK_MODES.map((mode) => `${mode.replaceAll(/\B(?=[A-Z])/g, " ").toLowerCase()} mode`);
  const mode = tokens.takes("in")
    ? (LOCK_MODES[phrases.indexOf(tokens.needsOne(...phrases))] as LockMode)
    : "AccessExclusive";
  return { is: "LOCK TABLE", name, mode, nowait: tokens.takes("nowait") };
}

function column(tokens: Tokens): ColumnDefinition {
  if (tokens.sees("primary key") || tokens.sees("unique")) leftOut("table constraints: write it after its column");
  let found: ColumnDefinition = {
    name: tokens.name(),
    type: typeName(tokens),
    key: null,
    notNull: false,
    default: null,
  };
  for (;;) {
    if (tokens.takes("primary key")) found = { ...found, key: "primary", notNull: true };
    else if (tokens.takes("unique")) found = { ...found, key: found.key ?? "unique" };
    else if (tokens.takes("not null")) found = { ...found, notNull: true };
    else if (tokens.takes("default")) found = { ...found, default: arithmetic(tokens) };
    else if (!tokens.takes("null")) return found;
  }
}

function assignments(tokens: Tokens): Assignment[] {
  tokens.needs("set");
  return tokens.list(() => {
    const name = tokens.name();
    tokens.needs("=");
    return [name, expression(tokens)];
  });
}

function change(tokens: Tokens, is: Change["is"]): Change {
  if (is === "DELETE") tokens.needs("from");
  const table = tableName(tokens);
  const assigned = is === "UPDATE" ? assignments(tokens) : [];
  if (tokens.sees("from")) leftOut("joins");
  return {
    is,
    table,
    set: assigned,
    where: clause(tokens, "where"),
    returning: tokens.takes("returning") ? targets(tokens) : [],
  };
}

function insert(tokens: Tokens): Insert {
  tokens.needs("into");
  const table = tableName(tokens);
  const columns = tokens.sees("(") ? tokens.inBrackets(() => tokens.list(() => tokens.name())) : null;
  if (tokens.sees("select")) leftOut("INSERT … SELECT");
  tokens.needs("values");
  const rows = tokens.list(() => tokens.inBrackets(() => tokens.list(() => expression(tokens))));
  const conflict = tokens.takes("on") ? onConflict(tokens) : null;
  return { is: "INSERT", table, columns, rows, conflict, returning: tokens.takes("returning") ? targets(tokens) : [] };
}

function onConflict(tokens: Tokens): OnConflict {
  tokens.needs("conflict");
  if (tokens.sees("on constraint")) leftOut("ON CONSTRAINT");
  const key = tokens.sees("(") ? tokens.inBrackets(() => tokens.name()) : null;
  if (tokens.needsOne("do nothing", "do update") === "do nothing") return { column: key, set: null, where: null };
  if (key === null)
    fail("42601", "ON CONFLICT DO UPDATE requires inference specification or constraint name", {
      hint: "For example, ON CONFLICT (column_name).",
    });
  return { column: key, set: assignments(tokens), where: clause(tokens, "where") };
}
