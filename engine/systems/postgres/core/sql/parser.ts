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
const STATEMENT_PARSERS: Readonly<Record<string, (tokens: SqlTokens) => Statement>> = {
  select,
  insert,
  update: (tokens) => change(tokens, "UPDATE"),
  delete: (tokens) => change(tokens, "DELETE"),
  begin: (tokens) => {
    tokens.acceptOneOf("work", "transaction");
    return { is: "BEGIN", isolation: isolation(tokens) };
  },
  "start transaction": (tokens) => ({ is: "START TRANSACTION", isolation: isolation(tokens) }),
  "set transaction": (tokens) => ({ is: "SET TRANSACTION", isolation: isolation(tokens) ?? tokens.failUnparsed() }),
  commit: (tokens) => commitOrRollback(tokens, "COMMIT"),
  end: (tokens) => commitOrRollback(tokens, "COMMIT"),
  rollback: (tokens) => commitOrRollback(tokens, "ROLLBACK"),
  abort: (tokens) => commitOrRollback(tokens, "ROLLBACK"),
  set,
  reset: (tokens) => ({ is: "RESET", name: tokens.acceptOneOf("all") ?? tokens.name(), value: null, local: false }),
  show: (tokens) => ({ is: "SHOW", name: tokens.name() }),
  "discard all": () => ({ is: "DISCARD ALL" }),
  lock,
  "create table": createTable,
  "drop table": (tokens) => ({ is: "DROP TABLE", lenient: tokens.accept("if exists"), name: relationName(tokens) }),
};

/** Parsers for the statements that engine 8 does not support. */
const NEW_STATEMENT_PARSERS: typeof STATEMENT_PARSERS = {
  with(tokens) {
    const queries = withClause(tokens);
    const reader =
      STATEMENT_PARSERS[tokens.acceptOneOf("select", "insert", "update", "delete") ?? ""] ?? tokens.failUnparsed();
    return { ...reader(tokens), ...queries };
  },
  "create index": (tokens) => createIndex(tokens, "plain"),
  "create unique index": (tokens) => createIndex(tokens, "unique"),
  "alter table": alterTable,
};

/** A client that polls sends one query hundreds of times, and parsing it is most of what it costs. */
const CACHE = { entries: 256, sqlLength: 1_000, parsed: new Map<string, readonly Statement[]>() };

export function parse(sql: string): readonly Statement[] {
  if (isEngine8() || sql.length > CACHE.sqlLength) return parseAnew(sql);
  const statements = CACHE.parsed.get(sql) ?? parseAnew(sql);
  if (CACHE.parsed.size >= CACHE.entries) CACHE.parsed.clear();
  CACHE.parsed.set(sql, statements);
  return statements;
}

function parseAnew(sql: string): Statement[] {
  const tokens = new SqlTokens(sql);
  const statements: Statement[] = [];
  while (tokens.next !== undefined) {
    if (tokens.accept(";")) continue;
    const first = tokens.next.typed.toLowerCase();
    const reader =
      STATEMENT_PARSERS[tokens.acceptOneOf(...Object.keys(STATEMENT_PARSERS)) ?? ""] ??
      NEW_STATEMENT_PARSERS[tokens.acceptNew(...Object.keys(NEW_STATEMENT_PARSERS)) ?? ""];
    if (reader === undefined) {
      const isValid = OTHER_STATEMENTS.has(first) || (!isEngine8() && first === "analyse");
      if (isValid) unsupported(`this ${first.toUpperCase()} statement`);
      return isEngine8() || first === "(" ? tokens.failUnparsed() : tokens.failSyntax();
    }
    statements.push(reader(tokens));
    if (tokens.next !== undefined) tokens.expect(";");
  }
  return statements;
}

function commitOrRollback(tokens: SqlTokens, is: "COMMIT" | "ROLLBACK"): Statement {
  tokens.acceptOneOf("work", "transaction");
  const more = tokens.acceptOneOf("to", "and chain", "prepared");
  return more === undefined ? { is } : unsupported(`${is} ${more.toUpperCase()}`);
}

function isolation(tokens: SqlTokens): SqlIsolation | null {
  if (!tokens.accept("isolation")) return null;
  tokens.expect("level");
  if (tokens.isAt("serializable")) unsupported("SERIALIZABLE");
  return tokens.expectOneOf("read uncommitted", "read committed", "repeatable read");
}

function set(tokens: SqlTokens): Statement {
  const local = tokens.acceptOneOf("local", "session") === "local";
  const name = tokens.name();
  if (tokens.acceptOneOf("=", "to") === undefined) tokens.failUnparsed();
  if (tokens.accept("default")) return { is: "SET", name, value: null, local };
  const sign = tokens.acceptOneOf("-") ?? "";
  return {
    is: "SET",
    name,
    local,
    value: sign + (tokens.acceptKind("string", "number", "word", "name") ?? tokens.failUnparsed()),
  };
}

function lock(tokens: SqlTokens): Statement {
  tokens.accept("table");
  const name = relationName(tokens);
  const phrases = LOCK_MODES.map((mode) => `${mode.replaceAll(/\B(?=[A-Z])/g, " ").toLowerCase()} mode`);
  const mode = tokens.accept("in")
    ? (LOCK_MODES[phrases.indexOf(tokens.expectOneOf(...phrases))] as LockMode)
    : "AccessExclusive";
  return { is: "LOCK TABLE", name, mode, nowait: tokens.accept("nowait") };
}

function valueOrDefault(tokens: SqlTokens): SqlExpression {
  return tokens.acceptNew("default") === undefined ? expression(tokens) : { is: "default" };
}

function assignments(tokens: SqlTokens): Assignment[] {
  tokens.expect("set");
  return tokens.list(() => {
    const name = tokens.name();
    tokens.expect("=");
    return [name, valueOrDefault(tokens)];
  });
}

function change(tokens: SqlTokens, is: SqlUpdateOrDelete["is"]): SqlUpdateOrDelete {
  if (is === "DELETE") tokens.expect("from");
  const table = tableName(tokens);
  const assigned = is === "UPDATE" ? assignments(tokens) : [];
  if (isEngine8() && tokens.isAt("from")) unsupported("joins");
  const others = tokens.acceptNew(is === "UPDATE" ? "from" : "using") === undefined ? [] : fromList(tokens);
  if (others.some(({ on }) => on !== null)) unsupported(`JOIN in ${is}: use a comma and WHERE`);
  const where = clause(tokens, "where");
  if (tokens.isAt("limit") || tokens.isAt("order")) tokens.failSyntax();
  return { is, table, set: assigned, others, where, returning: tokens.accept("returning") ? targets(tokens) : [] };
}

function insert(tokens: SqlTokens): Insert {
  tokens.expect("into");
  const table = tableName(tokens);
  const columns = tokens.isAt("(") ? tokens.inBrackets(() => tokens.list(() => tokens.name())) : null;
  const rows = insertedRows(tokens);
  const conflict = tokens.accept("on") ? onConflict(tokens) : null;
  return { is: "INSERT", table, columns, rows, conflict, returning: tokens.accept("returning") ? targets(tokens) : [] };
}

function insertedRows(tokens: SqlTokens): Insert["rows"] {
  if (tokens.accept("select")) return isEngine8() ? unsupported("INSERT … SELECT") : select(tokens);
  if (tokens.acceptNew("default values") !== undefined) return [[]];
  tokens.expect("values");
  return tokens.list(() => tokens.inBrackets(() => tokens.list(() => valueOrDefault(tokens))));
}

function conflictKey(tokens: SqlTokens): OnConflict["key"] {
  if (tokens.accept("on constraint")) return isEngine8() ? unsupported("ON CONSTRAINT") : tokens.name();
  if (!tokens.isAt("(")) return null;
  return tokens.inBrackets(() => (isEngine8() ? [tokens.name()] : tokens.list(() => tokens.name())));
}

function onConflict(tokens: SqlTokens): OnConflict {
  tokens.expect("conflict");
  const key = conflictKey(tokens);
  if (tokens.isAtNew("where")) tokens.failUnparsed();
  if (tokens.expectOneOf("do nothing", "do update") === "do nothing") return { key, set: null, where: null };
  if (key === null)
    fail("42601", "ON CONFLICT DO UPDATE requires inference specification or constraint name", {
      hint: "For example, ON CONFLICT (column_name).",
    });
  return { key, set: assignments(tokens), where: clause(tokens, "where") };
}
