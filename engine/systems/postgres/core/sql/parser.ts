/** Parses the statements of one query. After a syntax error anywhere, none of them runs. */
import { isEngine8 } from "../engine8.ts";
import { fail, unsupported } from "../errors.ts";
import { LOCK_MODES, type LockMode } from "../modes.ts";
import type {
  Assignment,
  SqlUpdateOrDelete,
  SqlExpression,
  Insert,
  SqlIsolation,
  OnConflict,
  Statement,
} from "./ast.ts";
import { alterTable, createIndex, createTable } from "./definitions.ts";
import { words } from "./keywords.ts";
import { clause, expression, fromList, relationName, select, tableName, targets, withClause } from "./query.ts";
import { SqlTokens } from "./tokens.ts";

const OTHER_STATEMENTS =
  words(`alter analyze call checkpoint close cluster comment copy create deallocate declare discard do drop
  execute explain fetch grant import listen load merge move notify prepare reassign refresh reindex release revoke savepoint security
  table truncate unlisten vacuum values with`);

/** Statement parsers, keyed by the leading keywords, which are consumed before the parser is called. */
const READERS: Readonly<Record<string, (tokens: SqlTokens) => Statement>> = {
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
  "create table": createTable,
  "drop table": (tokens) => ({ is: "DROP TABLE", lenient: tokens.takes("if exists"), name: relationName(tokens) }),
};

/** Parsers for the statements that engine 8 does not support. */
const NEW_READERS: typeof READERS = {
  with(tokens) {
    const queries = withClause(tokens);
    const reader = READERS[tokens.takesOne("select", "insert", "update", "delete") ?? ""] ?? tokens.refuse();
    return { ...reader(tokens), ...queries };
  },
  "create index": (tokens) => createIndex(tokens, "plain"),
  "create unique index": (tokens) => createIndex(tokens, "unique"),
  "alter table": alterTable,
};

export function parse(sql: string): Statement[] {
  const tokens = new SqlTokens(sql);
  const statements: Statement[] = [];
  while (tokens.next !== undefined) {
    if (tokens.takes(";")) continue;
    const first = tokens.next.typed.toLowerCase();
    const reader =
      READERS[tokens.takesOne(...Object.keys(READERS)) ?? ""] ??
      NEW_READERS[tokens.takesNew(...Object.keys(NEW_READERS)) ?? ""];
    if (reader === undefined) {
      const isValid = OTHER_STATEMENTS.has(first) || (!isEngine8() && first === "analyse");
      if (isValid) unsupported(`this ${first.toUpperCase()} statement`);
      return isEngine8() || first === "(" ? tokens.refuse() : tokens.reject();
    }
    statements.push(reader(tokens));
    if (tokens.next !== undefined) tokens.needs(";");
  }
  return statements;
}

function ending(tokens: SqlTokens, is: "COMMIT" | "ROLLBACK"): Statement {
  tokens.takesOne("work", "transaction");
  const more = tokens.takesOne("to", "and chain", "prepared");
  return more === undefined ? { is } : unsupported(`${is} ${more.toUpperCase()}`);
}

function isolation(tokens: SqlTokens): SqlIsolation | null {
  if (!tokens.takes("isolation")) return null;
  tokens.needs("level");
  if (tokens.sees("serializable")) unsupported("SERIALIZABLE");
  return tokens.needsOne("read uncommitted", "read committed", "repeatable read");
}

function set(tokens: SqlTokens): Statement {
  const local = tokens.takesOne("local", "session") === "local";
  const name = tokens.name();
  if (tokens.takesOne("=", "to") === undefined) tokens.refuse();
  if (tokens.takes("default")) return { is: "SET", name, value: null, local };
  const sign = tokens.takesOne("-") ?? "";
  return {
    is: "SET",
    name,
    local,
    value: sign + (tokens.takesKind("string", "number", "word", "name") ?? tokens.refuse()),
  };
}

function lock(tokens: SqlTokens): Statement {
  tokens.takes("table");
  const name = relationName(tokens);
  const phrases = LOCK_MODES.map((mode) => `${mode.replaceAll(/\B(?=[A-Z])/g, " ").toLowerCase()} mode`);
  const mode = tokens.takes("in")
    ? (LOCK_MODES[phrases.indexOf(tokens.needsOne(...phrases))] as LockMode)
    : "AccessExclusive";
  return { is: "LOCK TABLE", name, mode, nowait: tokens.takes("nowait") };
}

function valueOrDefault(tokens: SqlTokens): SqlExpression {
  return tokens.takesNew("default") === undefined ? expression(tokens) : { is: "default" };
}

function assignments(tokens: SqlTokens): Assignment[] {
  tokens.needs("set");
  return tokens.list(() => {
    const name = tokens.name();
    tokens.needs("=");
    return [name, valueOrDefault(tokens)];
  });
}

function change(tokens: SqlTokens, is: SqlUpdateOrDelete["is"]): SqlUpdateOrDelete {
  if (is === "DELETE") tokens.needs("from");
  const table = tableName(tokens);
  const assigned = is === "UPDATE" ? assignments(tokens) : [];
  if (isEngine8() && tokens.sees("from")) unsupported("joins");
  const others = tokens.takesNew(is === "UPDATE" ? "from" : "using") === undefined ? [] : fromList(tokens);
  if (others.some(({ on }) => on !== null)) unsupported(`JOIN in ${is}: use a comma and WHERE`);
  const where = clause(tokens, "where");
  if (tokens.sees("limit") || tokens.sees("order")) tokens.reject();
  return { is, table, set: assigned, others, where, returning: tokens.takes("returning") ? targets(tokens) : [] };
}

function insert(tokens: SqlTokens): Insert {
  tokens.needs("into");
  const table = tableName(tokens);
  const columns = tokens.sees("(") ? tokens.inBrackets(() => tokens.list(() => tokens.name())) : null;
  const rows = insertedRows(tokens);
  const conflict = tokens.takes("on") ? onConflict(tokens) : null;
  return { is: "INSERT", table, columns, rows, conflict, returning: tokens.takes("returning") ? targets(tokens) : [] };
}

function insertedRows(tokens: SqlTokens): Insert["rows"] {
  if (tokens.takes("select")) return isEngine8() ? unsupported("INSERT … SELECT") : select(tokens);
  if (tokens.takesNew("default values") !== undefined) return [[]];
  tokens.needs("values");
  return tokens.list(() => tokens.inBrackets(() => tokens.list(() => valueOrDefault(tokens))));
}

function conflictKey(tokens: SqlTokens): OnConflict["key"] {
  if (tokens.takes("on constraint")) return isEngine8() ? unsupported("ON CONSTRAINT") : tokens.name();
  if (!tokens.sees("(")) return null;
  return tokens.inBrackets(() => (isEngine8() ? [tokens.name()] : tokens.list(() => tokens.name())));
}

function onConflict(tokens: SqlTokens): OnConflict {
  tokens.needs("conflict");
  const key = conflictKey(tokens);
  if (tokens.seesNew("where")) tokens.refuse();
  if (tokens.needsOne("do nothing", "do update") === "do nothing") return { key, set: null, where: null };
  if (key === null)
    fail("42601", "ON CONFLICT DO UPDATE requires inference specification or constraint name", {
      hint: "For example, ON CONFLICT (column_name).",
    });
  return { key, set: assignments(tokens), where: clause(tokens, "where") };
}
