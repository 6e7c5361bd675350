/** Parses expressions and SELECT, which are mutually recursive. Operators go from lowest to highest precedence. */
import { isEngine8 } from "../engine8.ts";
import { fail, unsupported } from "../errors.ts";
import { typeOfNumber } from "../values.ts";
import type { SqlExpression, FromItem, Join, Select, TableName, SqlTarget, With } from "./ast.ts";
import { NEEDS_AS, words } from "./keywords.ts";
import { intervalLiteral, typeName } from "./types.ts";
import type { SqlTokens } from "./tokens.ts";

type Reader = (tokens: SqlTokens) => SqlExpression;

const binary = (operator: string, left: SqlExpression, right: SqlExpression): SqlExpression => ({
  is: "binary",
  operator,
  left,
  right,
});

const isQuoted = (one: SqlExpression): boolean => one.is === "literal" && one.type === "unknown";

function chain(operators: readonly string[], operand: Reader): Reader {
  return (tokens) => {
    let left = operand(tokens);
    for (
      let operator = tokens.acceptOneOf(...operators);
      operator !== undefined;
      operator = tokens.acceptOneOf(...operators)
    )
      left = binary(operator, left, operand(tokens));
    return left;
  };
}

export const expression = chain(["or"], chain(["and"], negation));
const sum = chain(["+", "-"], chain(["*", "/", "%"], atTimeZone));
const [withBitwise, withoutBitwise] = [chain(["||", "==", "<<", ">>", "&", "|", "#"], sum), chain(["||", "=="], sum)];
export const arithmetic: Reader = (tokens) => (isEngine8() ? withoutBitwise : withBitwise)(tokens);

const COMPARISONS = ["=", "<>", "!=", "<", "<=", ">", ">="];
const LIKE = { like: "~~", "not like": "!~~", ilike: "~~*", "not ilike": "!~~*" };
const NULL: SqlExpression = { is: "literal", type: "unknown", text: null };
const call = (name: string, ...args: readonly SqlExpression[]): SqlExpression => ({ is: "call", name, args });
const quoted = (text: string): SqlExpression => ({ is: "literal", type: "unknown", text });

function negation(tokens: SqlTokens): SqlExpression {
  if (tokens.accept("not")) return { is: "not", of: negation(tokens) };
  const left = membership(tokens);
  const operator = tokens.acceptOneOf(...COMPARISONS);
  const of = operator === undefined ? left : comparison(tokens, operator, left);
  if (!tokens.accept("is")) return of;
  const isNegated = tokens.accept("not");
  if (tokens.acceptOneOf("true", "false") !== undefined) unsupported("IS TRUE and IS FALSE");
  tokens.expect("null");
  return isNegated ? { is: "not", of: { is: "null", of } } : { is: "null", of };
}

function comparison(tokens: SqlTokens, operator: string, left: SqlExpression): SqlExpression {
  if (operator === "=" && tokens.acceptNew("any") !== undefined)
    return tokens.inBrackets(() =>
      tokens.accept("select")
        ? { is: "in", of: left, select: select(tokens) }
        : { is: "any", of: left, array: expression(tokens) },
    );
  const right = membership(tokens);
  if (COMPARISONS.some((another) => tokens.isAt(another))) tokens.failSyntax();
  return binary(operator === "!=" ? "<>" : operator, left, right);
}

function membership(tokens: SqlTokens): SqlExpression {
  const of = arithmetic(tokens);
  const like = tokens.acceptNew(...(Object.keys(LIKE) as (keyof typeof LIKE)[]));
  if (like !== undefined) return binary(LIKE[like], of, arithmetic(tokens));
  const between = tokens.acceptNew("between", "not between");
  if (between !== undefined) {
    const low = arithmetic(tokens);
    tokens.expect("and");
    return between === "between"
      ? binary("and", binary(">=", of, low), binary("<=", of, arithmetic(tokens)))
      : binary("or", binary("<", of, low), binary(">", of, arithmetic(tokens)));
  }
  const word = tokens.acceptOneOf("in", "not in");
  if (word === undefined) return of;
  const test = tokens.inBrackets((): SqlExpression => {
    if (tokens.accept("select")) return { is: "in", of, select: select(tokens) };
    if (of.is !== "column" && of.is !== "literal")
      unsupported("IN with a list after anything but a column or a constant");
    const list = tokens.list(() => expression(tokens));
    // PostgreSQL gives the whole list one type, which can change what a quoted constant means.
    if (!isEngine8() && isQuoted(of) && list.some(isQuoted) && !list.every(isQuoted))
      unsupported("IN with a quoted constant and a list of mixed types");
    return list.map((item) => binary("=", of, item)).reduce((a, b) => binary("or", a, b));
  });
  return word === "in" ? test : { is: "not", of: test };
}

function atTimeZone(tokens: SqlTokens): SqlExpression {
  let of = unarySign(tokens);
  while (tokens.acceptNew("at time zone") !== undefined) of = call("timezone", unarySign(tokens), of);
  return of;
}

function unarySign(tokens: SqlTokens): SqlExpression {
  if (tokens.accept("-")) {
    const isNumber = tokens.next?.kind === "number";
    const of = unarySign(tokens);
    return isNumber && of.is === "literal" ? number(`-${of.text}`) : { is: "minus", of };
  }
  if (tokens.isAtNew("+") && tokens.peek(1)?.kind !== "number") tokens.failUnparsed();
  tokens.accept("+");
  let of = atom(tokens);
  while (tokens.accept("::")) of = { is: "cast", of, ...typeName(tokens) };
  return of;
}

const number = (text: string): SqlExpression => ({ is: "literal", type: typeOfNumber(text), text });

function literal(tokens: SqlTokens): SqlExpression | null {
  const digits = tokens.acceptKind("number");
  if (digits !== null) return number(digits);
  const text = tokens.acceptKind("string");
  if (text !== null || tokens.accept("null")) return { is: "literal", type: "unknown", text };
  const truth = tokens.acceptOneOf("true", "false");
  return truth === undefined ? null : { is: "literal", type: "boolean", text: truth };
}

function atom(tokens: SqlTokens): SqlExpression {
  if (/^\$\d/.test(tokens.next?.typed ?? "")) fail("42P02", `there is no parameter ${tokens.next?.typed}`);
  if (tokens.accept("count ( * )")) return { is: "count" };
  if (tokens.acceptNew("current_schema ( )") !== undefined) return call("current_schema");
  const value =
    tokens.acceptOneOf("current_timestamp") ?? tokens.acceptNew("localtimestamp", "current_user", "current_schema");
  if (value !== undefined) return call(value);
  if (tokens.acceptNew("case") !== undefined) return conditional(tokens);
  const special = Object.entries(SPECIAL_CALLS).find(([name]) => tokens.isAtNew(`${name} (`));
  if (special !== undefined && tokens.accept(special[0])) return tokens.inBrackets(() => special[1](tokens));
  if (tokens.isAt("exists ( select") || tokens.isAt("( select")) {
    const is = tokens.accept("exists") ? "exists" : "scalar";
    return tokens.inBrackets(() => {
      tokens.expect("select");
      return { is, select: select(tokens) };
    });
  }
  return tokens.isAt("(") ? tokens.inBrackets(() => expression(tokens)) : (literal(tokens) ?? nameExpression(tokens));
}

/** Calls whose arguments are not a plain list. */
const SPECIAL_CALLS: Readonly<Record<string, Reader>> = {
  cast(tokens) {
    const of = expression(tokens);
    tokens.expect("as");
    return { is: "cast", of, ...typeName(tokens) };
  },
  extract: (tokens) =>
    tokens.accept("epoch from")
      ? call("extract", expression(tokens))
      : unsupported("extracting a field other than epoch"),
  make_interval(tokens) {
    const names = ["days =>", "hours =>", "mins =>", "secs =>"];
    const given = new Map(
      tokens.list(() => [
        tokens.acceptOneOf(...names) ?? unsupported("these arguments of make_interval"),
        expression(tokens),
      ]),
    );
    return call("make_interval", ...names.map((name) => given.get(name) ?? number("0")));
  },
};

function conditional(tokens: SqlTokens): SqlExpression {
  const subject = tokens.isAt("when") ? null : expression(tokens);
  if (subject !== null && subject.is !== "column") unsupported("CASE with a subject that is not a column");
  const whens: [SqlExpression, SqlExpression][] = [];
  do {
    tokens.expect("when");
    const test = expression(tokens);
    tokens.expect("then");
    whens.push([subject === null ? test : binary("=", subject, test), expression(tokens)]);
  } while (tokens.isAt("when"));
  const otherwise = clause(tokens, "else") ?? NULL;
  tokens.expect("end");
  return { is: "case", whens, otherwise };
}

/** Skips the qualifier `public.` (the only schema), quoted or not, if `names` more name parts follow it. */
function skipSchema(tokens: SqlTokens, names: number): void {
  const isThere = tokens.next?.text === "public" && tokens.next.kind !== "string" && tokens.peek(1)?.typed === ".";
  if (!isEngine8() && isThere && (names === 1 || tokens.peek(3)?.typed === "."))
    tokens.expect(`${tokens.next?.typed.toLowerCase()} .`);
}

function nameExpression(tokens: SqlTokens): SqlExpression {
  if (!isEngine8() && tokens.isAt("interval") && tokens.peek(1)?.kind === "string")
    return { is: "cast", of: quoted(intervalLiteral(tokens)), type: "interval" };
  if (tokens.isAtNew("timestamp with") || tokens.isAtNew("timestamp without")) {
    const type = typeName(tokens);
    return { is: "cast", of: quoted(tokens.acceptKind("string") ?? tokens.failUnparsed()), ...type };
  }
  tokens.accept("pg_catalog .");
  skipSchema(tokens, 2);
  const name = tokens.name();
  if (tokens.accept("( )")) return { is: "call", name, args: [] };
  if (tokens.isAt("(")) return call(name, ...tokens.inBrackets(() => tokens.list(() => expression(tokens))));
  if (tokens.isAt(". *")) unsupported(`${name}.*`);
  if (tokens.accept("."))
    return { is: "column", table: name, name: (isEngine8() ? null : tokens.acceptKind("word")) ?? tokens.name() };
  const text = tokens.acceptKind("string");
  return text === null
    ? { is: "column", table: null, name }
    : { is: "cast", of: { is: "literal", type: "unknown", text }, type: name };
}

export function targets(tokens: SqlTokens): SqlTarget[] {
  return tokens.list((): SqlTarget => {
    if (tokens.accept("*")) return "*";
    skipSchema(tokens, 2);
    if (!isEngine8() && tokens.peek(1)?.typed === "." && tokens.peek(2)?.typed === "*") {
      const allOf = tokens.name();
      tokens.expect(". *");
      return { allOf };
    }
    const value = expression(tokens);
    if (tokens.accept("as")) return { value, as: tokens.acceptKind("word", "name") ?? tokens.failUnparsed() };
    const continues = !isEngine8() && NEEDS_AS.has(tokens.next?.typed.toLowerCase() ?? "");
    return { value, as: continues ? null : tokens.acceptName() };
  });
}

export function relationName(tokens: SqlTokens): string {
  if (tokens.acceptOneOf("public .", "pg_catalog .") === undefined) skipSchema(tokens, 1);
  return tokens.name();
}

export function tableName(tokens: SqlTokens): TableName {
  const name = relationName(tokens);
  if (tokens.accept("as")) return { name, as: tokens.name() };
  return { name, as: tokens.isAt("set") || tokens.isAt("values") ? name : (tokens.acceptName() ?? name) };
}

export function clause(tokens: SqlTokens, word: string): SqlExpression | null {
  return tokens.accept(word) ? expression(tokens) : null;
}

/** Parses the queries of a WITH clause. The caller has consumed WITH. */
export function withClause(tokens: SqlTokens): With {
  if (tokens.isAt("recursive")) unsupported("WITH RECURSIVE");
  const queries = tokens.list(() => {
    const name = tokens.name();
    tokens.expect("as");
    tokens.accept("materialized");
    return { name, select: subquery(tokens) };
  });
  return { with: queries };
}

function subquery(tokens: SqlTokens): Select {
  return tokens.inBrackets(() => {
    tokens.expect("select");
    return select(tokens);
  });
}

const CLAUSES = words("where order limit offset for )");

/** Parses a SELECT statement. The caller has consumed SELECT. */
export function select(tokens: SqlTokens): Select {
  const isEmpty =
    tokens.next === undefined ||
    tokens.isAt("from") ||
    tokens.isAt(";") ||
    (!isEngine8() && CLAUSES.has(tokens.next.typed.toLowerCase()));
  const wanted = isEmpty ? [] : targets(tokens);
  const [first, ...joins] = tokens.accept("from") ? fromList(tokens) : [];
  const where = clause(tokens, "where");
  const order = tokens.accept("order") ? ordering(tokens) : [];
  const early = limits(tokens);
  const locking = tokens.accept("for") ? lockingClause(tokens) : null;
  const { limit, ...offset } = early.limit === null && early.offset === undefined ? limits(tokens) : early;
  const from = first?.item ?? null;
  return {
    is: "SELECT",
    targets: wanted,
    from,
    where,
    order,
    locking,
    limit,
    ...offset,
    ...(joins.length > 0 && { joins }),
  };
}

export function fromList(tokens: SqlTokens): Join[] {
  const joins: Join[] = [{ item: fromItem(tokens), on: null, isLeft: false }];
  if (isEngine8() && (tokens.isAt(",") || tokens.isAt("("))) unsupported("joins and functions in FROM");
  let hasComma = false;
  for (;;) {
    const kind = tokens.acceptNew(",", "cross join", "join", "inner join", "left join", "left outer join");
    if (kind === undefined) return joins;
    // JOIN binds tighter than a comma, which a flat list cannot express.
    if (hasComma && kind !== ",") unsupported("JOIN after a comma");
    hasComma = kind === ",";
    const item = fromItem(tokens);
    const on = hasComma || kind === "cross join" ? null : (clause(tokens, "on") ?? tokens.failUnparsed());
    joins.push({ item, on, isLeft: kind.startsWith("left") });
  }
}

function fromItem(tokens: SqlTokens): FromItem {
  if (!tokens.isAt("(")) return tableName(tokens);
  if (isEngine8()) unsupported("subqueries in FROM");
  if (!tokens.isAt("( select")) tokens.failUnparsed();
  const query = subquery(tokens);
  return { select: query, as: (tokens.accept("as") ? tokens.name() : tokens.acceptName()) ?? "unnamed_subquery" };
}

function limits(tokens: SqlTokens): Pick<Select, "limit" | "offset"> {
  const limit = clause(tokens, "limit");
  if (!tokens.isAtNew("offset")) return { limit };
  return { offset: clause(tokens, "offset") as SqlExpression, limit: limit ?? clause(tokens, "limit") };
}

function ordering(tokens: SqlTokens): Select["order"] {
  tokens.expect("by");
  return tokens.list(() => {
    const key = { by: expression(tokens), descending: tokens.acceptOneOf("asc", "desc") === "desc" };
    const nulls = tokens.acceptNew("nulls first", "nulls last");
    return nulls === undefined ? key : { ...key, nulls: nulls === "nulls first" ? "first" : "last" };
  });
}

function lockingClause(tokens: SqlTokens): Select["locking"] {
  if (tokens.isAtNew("read")) tokens.failUnparsed();
  const mode = tokens.expectOneOf("update", "no key update", "share", "key share");
  const tables = tokens.acceptNew("of") === undefined ? {} : { of: tokens.list(() => tokens.name()) };
  const waitPolicy = tokens.acceptOneOf("nowait", "skip") ?? "wait";
  if (waitPolicy === "skip") tokens.expectOneOf("locked");
  if (tokens.isAt("nowait") || tokens.isAt("skip")) tokens.failSyntax();
  return { mode, waitPolicy, ...tables };
}
