/** Reads expressions and SELECT, which hold each other. From the operator that binds least to the one that binds most. */
import { fail, leftOut } from "../errors.ts";
import { typeOfNumber } from "../values.ts";
import type { Expression, Select, TableName, Target } from "./ast.ts";
import type { Tokens } from "./tokens.ts";

type Reader = (tokens: Tokens) => Expression;

const binary = (operator: string, left: Expression, right: Expression): Expression => ({
  is: "binary",
  operator,
  left,
  right,
});

function chain(operators: readonly string[], operand: Reader): Reader {
  return (tokens) => {
    let left = operand(tokens);
    for (let operator = tokens.takesOne(...operators); operator !== undefined; operator = tokens.takesOne(...operators))
      left = binary(operator, left, operand(tokens));
    return left;
  };
}

export const expression = chain(["or"], chain(["and"], negation));
export const arithmetic = chain(["||", "=="], chain(["+", "-"], chain(["*", "/", "%"], signed)));

function negation(tokens: Tokens): Expression {
  if (tokens.takes("not")) return { is: "not", of: negation(tokens) };
  const left = membership(tokens);
  const operator = tokens.takesOne("=", "<>", "!=", "<", "<=", ">", ">=");
  const of = operator === undefined ? left : binary(operator === "!=" ? "<>" : operator, left, membership(tokens));
  if (!tokens.takes("is")) return of;
  const isNegated = tokens.takes("not");
  if (tokens.takesOne("true", "false") !== undefined) leftOut("IS TRUE and IS FALSE");
  tokens.needs("null");
  return isNegated ? { is: "not", of: { is: "null", of } } : { is: "null", of };
}

function membership(tokens: Tokens): Expression {
  const of = arithmetic(tokens);
  const word = tokens.takesOne("in", "not in");
  if (word === undefined) return of;
  const test = tokens.inBrackets((): Expression => {
    if (tokens.takes("select")) return { is: "in", of, select: select(tokens) };
    if (of.is !== "column" && of.is !== "literal") leftOut("IN with a list after anything but a column or a constant");
    return tokens.list(() => binary("=", of, expression(tokens))).reduce((a, b) => binary("or", a, b));
  });
  return word === "in" ? test : { is: "not", of: test };
}

function signed(tokens: Tokens): Expression {
  if (tokens.takes("-")) {
    const isNumber = tokens.next?.kind === "number";
    const of = signed(tokens);
    return isNumber && of.is === "literal" ? number(`-${of.text}`) : { is: "minus", of };
  }
  tokens.takes("+");
  let of = atom(tokens);
  while (tokens.takes("::")) of = { is: "cast", of, type: typeName(tokens) };
  return of;
}

const number = (text: string): Expression => ({ is: "literal", type: typeOfNumber(text), text });

function literal(tokens: Tokens): Expression | null {
  const digits = tokens.takesKind("number");
  if (digits !== null) return number(digits);
  const text = tokens.takesKind("string");
  if (text !== null || tokens.takes("null")) return { is: "literal", type: "unknown", text };
  const truth = tokens.takesOne("true", "false");
  return truth === undefined ? null : { is: "literal", type: "boolean", text: truth };
}

function atom(tokens: Tokens): Expression {
  if (/^\$\d/.test(tokens.next?.typed ?? "")) fail("42P02", `there is no parameter ${tokens.next?.typed}`);
  if (tokens.takes("count ( * )")) return { is: "count" };
  if (tokens.takes("current_timestamp")) return { is: "call", name: "current_timestamp", args: [] };
  if (tokens.sees("exists ( select") || tokens.sees("( select")) {
    const is = tokens.takes("exists") ? "exists" : "scalar";
    return tokens.inBrackets(() => {
      tokens.needs("select");
      return { is, select: select(tokens) };
    });
  }
  return tokens.sees("(") ? tokens.inBrackets(() => expression(tokens)) : (literal(tokens) ?? named(tokens));
}

function named(tokens: Tokens): Expression {
  tokens.takes("pg_catalog .");
  const name = tokens.name();
  if (tokens.takes("( )")) return { is: "call", name, args: [] };
  if (tokens.sees("("))
    return { is: "call", name, args: tokens.inBrackets(() => tokens.list(() => expression(tokens))) };
  if (tokens.sees(". *")) leftOut(`${name}.*`);
  if (tokens.takes(".")) return { is: "column", table: name, name: tokens.name() };
  const text = tokens.takesKind("string");
  return text === null
    ? { is: "column", table: null, name }
    : { is: "cast", of: { is: "literal", type: "unknown", text }, type: name };
}

export function typeName(tokens: Tokens): string {
  const name = tokens.takes("timestamp with time zone") ? "timestamptz" : tokens.name();
  return tokens.sees("(") ? leftOut(`the type ${name} with a length`) : name;
}

export function targets(tokens: Tokens): Target[] {
  return tokens.list(() => {
    if (tokens.takes("*")) return "*";
    const value = expression(tokens);
    return {
      value,
      as: tokens.takes("as") ? (tokens.takesKind("word", "name") ?? tokens.refuse()) : tokens.takesName(),
    };
  });
}

export function relationName(tokens: Tokens): string {
  tokens.takesOne("public .", "pg_catalog .");
  return tokens.name();
}

export function tableName(tokens: Tokens): TableName {
  const name = relationName(tokens);
  if (tokens.takes("as")) return { name, as: tokens.name() };
  return { name, as: tokens.sees("set") || tokens.sees("values") ? name : (tokens.takesName() ?? name) };
}

export function clause(tokens: Tokens, word: string): Expression | null {
  return tokens.takes(word) ? expression(tokens) : null;
}

/** After its first word. */
export function select(tokens: Tokens): Select {
  const wanted = tokens.next === undefined || tokens.sees("from") || tokens.sees(";") ? [] : targets(tokens);
  if (tokens.sees("from (")) leftOut("subqueries in FROM");
  const from = tokens.takes("from") ? tableName(tokens) : null;
  if (from !== null && (tokens.sees(",") || tokens.sees("("))) leftOut("joins and functions in FROM");
  const where = clause(tokens, "where");
  const order = tokens.takes("order") ? ordering(tokens) : [];
  const limit = clause(tokens, "limit");
  const locking = tokens.takes("for") ? lockingClause(tokens) : null;
  return { is: "SELECT", targets: wanted, from, where, order, locking, limit: limit ?? clause(tokens, "limit") };
}

function ordering(tokens: Tokens): Select["order"] {
  tokens.needs("by");
  return tokens.list(() => ({ by: expression(tokens), descending: tokens.takesOne("asc", "desc") === "desc" }));
}

function lockingClause(tokens: Tokens): Select["locking"] {
  const mode = tokens.needsOne("update", "no key update", "share", "key share");
  const patience = tokens.takesOne("nowait", "skip") ?? "wait";
  if (patience === "skip") tokens.needs("locked");
  return { mode, patience };
}
