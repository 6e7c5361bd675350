/**
 * The Lua 5.1 parser. It compiles directly to closures, using `expressions.ts` and `statements.ts`. The whole language
 * is supported except coroutines and `setfenv`, which lock scripts do not need.
 */
import {
  binary,
  call,
  type Evaluate,
  type LuaExpression,
  type LuaField,
  global,
  local,
  member,
  methodCall,
  singleValued,
  table,
  unary,
  upvalue,
  VARARGS,
} from "./expressions.ts";
import type { Machine } from "./machine.ts";
import { LuaScope } from "./scope.ts";
import {
  type Arm,
  assignment,
  branch,
  callStatement,
  declaration,
  type LuaStatement,
  functionMaker,
  functionOf,
  genericFor,
  localFunction,
  numericFor,
  repeatLoop,
  returnStatement,
  sequence,
  whileLoop,
} from "./statements.ts";
import { LuaTokens } from "./tokens.ts";
import type { LuaFunction } from "./value.ts";

/** Left and right binding powers, as in Lua's manual. */
const BINARY: Readonly<Record<string, readonly [number, number]>> = {
  or: [1, 1],
  and: [2, 2],
  "<": [3, 3],
  ">": [3, 3],
  "<=": [3, 3],
  ">=": [3, 3],
  "~=": [3, 3],
  "==": [3, 3],
  "..": [5, 4],
  "+": [6, 6],
  "-": [6, 6],
  "*": [7, 7],
  "/": [7, 7],
  "%": [7, 7],
  "^": [10, 9],
};
const UNARY = ["not", "-", "#"] as const;
const UNARY_POWER = 8;
const NESTING_MAX = 180;

/** @throws LuaSyntaxError */
export function compile(source: string, chunk: string, machine: Machine): LuaFunction {
  return new Parser(source, chunk, machine).chunk();
}

class Parser {
  readonly #tokens: LuaTokens;
  readonly #machine: Machine;
  readonly #chunk: string;
  #scope = new LuaScope(null, true);
  #nesting = 0;

  constructor(source: string, chunk: string, machine: Machine) {
    this.#tokens = new LuaTokens(source, chunk);
    this.#machine = machine;
    this.#chunk = chunk;
  }

  chunk(): LuaFunction {
    const body = this.#block();
    if (this.#tokens.at.type !== "end") this.#tokens.expected("<eof>");
    return functionOf(this.#machine, this.#chunk, { parameters: 0, hasVarargs: true, hasArgTable: false, body }, []);
  }

  #withNesting<T>(body: () => T): T {
    this.#nesting += 1;
    if (this.#nesting > NESTING_MAX) this.#tokens.fail("chunk has too many syntax levels");
    const result = body();
    this.#nesting -= 1;
    return result;
  }

  #variable(name: string): LuaExpression {
    const slot = this.#scope.slotOf(name);
    if (slot !== null) return local(name, slot);
    const index = this.#scope.upvalueOf(name);
    if (index !== null) return upvalue(name, index);
    return global(this.#machine, name, this.#tokens.at.line);
  }

  // ── statements ──

  #block(): LuaStatement {
    return this.#withNesting(() => {
      this.#scope.openBlock();
      const body = this.#statements();
      this.#scope.closeBlock();
      return body;
    });
  }

  #statements(): LuaStatement {
    const statements: LuaStatement[] = [];
    while (!this.#endsBlock()) {
      const isLast = this.#tokens.is("return") || this.#tokens.is("break");
      statements.push(this.#statement());
      this.#tokens.take(";");
      if (isLast) break;
    }
    return sequence(statements);
  }

  #endsBlock(): boolean {
    const { type, text } = this.#tokens.at;
    return type === "end" || (type === "symbol" && ["end", "else", "elseif", "until"].includes(text));
  }

  #statement(): LuaStatement {
    const tokens = this.#tokens;
    const { type, text, line } = tokens.at;
    if (type === "symbol") {
      switch (text) {
        case "if":
          return this.#if(line);
        case "while":
          return this.#while(line);
        case "do": {
          tokens.advance();
          const body = this.#block();
          tokens.expectClosing("end", "do", line);
          return body;
        }
        case "for":
          return this.#for(line);
        case "repeat":
          return this.#repeat(line);
        case "function":
          return this.#namedFunction(line);
        case "local":
          tokens.advance();
          return tokens.take("function") ? this.#localFunction(line) : this.#local();
        case "return":
          return this.#return();
        case "break":
          tokens.advance();
          if (this.#scope.loops === 0) tokens.fail("no loop to break");
          return () => "break";
      }
    }
    return this.#expressionStatement(line);
  }

  #if(line: number): LuaStatement {
    const tokens = this.#tokens;
    const arms: Arm[] = [];
    do {
      tokens.advance();
      const test = this.#expression().one;
      tokens.expect("then");
      arms.push({ test, body: this.#block() });
    } while (tokens.is("elseif"));
    const otherwise = tokens.take("else") ? this.#block() : null;
    tokens.expectClosing("end", "if", line);
    return branch(arms, otherwise);
  }

  #while(line: number): LuaStatement {
    this.#tokens.advance();
    const test = this.#expression().one;
    return whileLoop(this.#machine, test, this.#loopBody("while", line), line);
  }

  #loopBody(opening: string, line: number): LuaStatement {
    this.#tokens.expect("do");
    this.#scope.loops += 1;
    const body = this.#block();
    this.#scope.loops -= 1;
    this.#tokens.expectClosing("end", opening, line);
    return body;
  }

  #repeat(line: number): LuaStatement {
    const scope = this.#scope;
    this.#tokens.advance();
    // The `until` condition can see the body's locals, so both share one block.
    scope.openBlock();
    scope.loops += 1;
    const body = this.#statements();
    scope.loops -= 1;
    this.#tokens.expectClosing("until", "repeat", line);
    const test = this.#expression().one;
    scope.closeBlock();
    return repeatLoop(this.#machine, body, test, line);
  }

  #for(line: number): LuaStatement {
    const tokens = this.#tokens;
    tokens.advance();
    const first = tokens.name();
    if (tokens.is("=")) return this.#numericFor(first, line);
    const names = [first];
    while (tokens.take(",")) names.push(tokens.name());
    if (!tokens.is("in")) tokens.fail("'=' or 'in' expected");
    return this.#genericFor(names, line);
  }

  #numericFor(name: string, line: number): LuaStatement {
    const tokens = this.#tokens;
    tokens.advance();
    const parts = [this.#expression().one];
    tokens.expect(",");
    parts.push(this.#expression().one);
    if (tokens.take(",")) parts.push(this.#expression().one);
    this.#scope.openBlock();
    const slot = this.#scope.declare(name);
    const body = this.#loopBody("for", line);
    this.#scope.closeBlock();
    return numericFor(this.#machine, slot, parts, body, line);
  }

  #genericFor(names: readonly string[], line: number): LuaStatement {
    this.#tokens.advance();
    const sources = this.#expressions();
    this.#scope.openBlock();
    const slots = names.map((name) => this.#scope.declare(name));
    const body = this.#loopBody("for", line);
    this.#scope.closeBlock();
    return genericFor(this.#machine, slots, sources, body, line);
  }

  /** Parses `function a.b:c()`, which is an assignment to a nested field. */
  #namedFunction(line: number): LuaStatement {
    const tokens = this.#tokens;
    tokens.advance();
    let target = this.#variable(tokens.name());
    let isMethod = false;
    while (!isMethod && (tokens.is(".") || tokens.is(":"))) {
      isMethod = tokens.advance().text === ":";
      target = this.#member(target);
    }
    return assignment(this.#machine, [target], [singleValued(this.#function(line, isMethod))], line);
  }

  #localFunction(line: number): LuaStatement {
    const slot = this.#scope.declare(this.#tokens.name());
    return localFunction(slot, this.#function(line, false));
  }

  #local(): LuaStatement {
    const tokens = this.#tokens;
    const names = [tokens.name()];
    while (tokens.take(",")) names.push(tokens.name());
    const values = tokens.take("=") ? this.#expressions() : [];
    // The names are declared after the values are parsed, so `local x = x` reads the outer `x`.
    return declaration(
      names.map((name) => this.#scope.declare(name)),
      values,
    );
  }

  #return(): LuaStatement {
    this.#tokens.advance();
    const values = this.#endsBlock() || this.#tokens.is(";") ? [] : this.#expressions();
    return returnStatement(values);
  }

  /** Parses a call statement or an assignment. */
  #expressionStatement(line: number): LuaStatement {
    const tokens = this.#tokens;
    const first = this.#suffixed();
    if (first.isCall) return callStatement(first);
    const targets = [first];
    while (tokens.take(",")) targets.push(this.#suffixed());
    if (targets.some(({ target }) => target === null)) tokens.fail("syntax error");
    tokens.expect("=");
    return assignment(this.#machine, targets, this.#expressions(), line);
  }

  // ── expressions ──

  #expressions(): LuaExpression[] {
    const list = [this.#expression()];
    while (this.#tokens.take(",")) list.push(this.#expression());
    return list;
  }

  #expression(power = 0): LuaExpression {
    return this.#withNesting(() => {
      const tokens = this.#tokens;
      let left = this.#unary();
      for (;;) {
        const op = tokens.at.type === "symbol" ? tokens.at.text : "";
        const powers = BINARY[op];
        if (powers === undefined || powers[0] <= power) return left;
        tokens.advance();
        const right = this.#expression(powers[1]);
        left = binary(this.#machine, op, left, right, tokens.lastLine);
      }
    });
  }

  #unary(): LuaExpression {
    const tokens = this.#tokens;
    const op = UNARY.find((symbol) => tokens.take(symbol));
    if (op === undefined) return this.#simple();
    const operand = this.#expression(UNARY_POWER);
    return unary(this.#machine, op, operand, tokens.lastLine);
  }

  #simple(): LuaExpression {
    const tokens = this.#tokens;
    const { type, text, number, line } = tokens.at;
    if (type === "number" || type === "string") {
      tokens.advance();
      return singleValued(type === "number" ? () => number : () => text);
    }
    if (type === "symbol") {
      switch (text) {
        case "nil":
          tokens.advance();
          return singleValued(() => undefined);
        case "true":
        case "false":
          tokens.advance();
          return singleValued(() => text === "true");
        case "...":
          if (!this.#scope.hasVarargs) tokens.fail("cannot use '...' outside a vararg function");
          tokens.advance();
          this.#scope.usesVarargs = true;
          return VARARGS;
        case "{":
          return this.#table();
        case "function":
          tokens.advance();
          return singleValued(this.#function(line, false));
      }
    }
    return this.#suffixed();
  }

  #primary(): LuaExpression {
    const tokens = this.#tokens;
    const { type, text, line } = tokens.at;
    if (type === "name") {
      const variable = this.#variable(text);
      tokens.advance();
      return variable;
    }
    if (!tokens.take("(")) return tokens.fail("unexpected symbol");
    const { one, naming } = this.#expression();
    tokens.expectClosing(")", "(", line);
    return singleValued(one, naming);
  }

  /** Parses a primary expression and the field accesses and calls that follow it. */
  #suffixed(): LuaExpression {
    const tokens = this.#tokens;
    const machine = this.#machine;
    let expression = this.#primary();
    for (;;) {
      const { type, text, line } = tokens.at;
      if (type === "string" || (type === "symbol" && (text === "(" || text === "{")))
        expression = call(machine, expression, this.#arguments(line), line);
      else if (tokens.take(".")) expression = this.#member(expression);
      else if (tokens.take("[")) {
        const key = this.#keyExpression();
        tokens.expect("]");
        expression = member(machine, expression, key, tokens.lastLine);
      } else if (tokens.take(":")) {
        const method = tokens.name();
        expression = methodCall(machine, expression, method, this.#arguments(line), line);
      } else return expression;
    }
  }

  /** Parses the field name in a field access on `object`. */
  #member(object: LuaExpression): LuaExpression {
    const name = this.#tokens.name();
    return member(
      this.#machine,
      object,
      singleValued(() => name, name),
      this.#tokens.lastLine,
    );
  }

  /** Parses a key in brackets. A string literal key becomes the field's name in errors. */
  #keyExpression(): LuaExpression {
    const tokens = this.#tokens;
    const naming = tokens.at.type === "string" && tokens.peek().text === "]" ? tokens.at.text : "";
    return singleValued(this.#expression().one, naming);
  }

  #arguments(line: number): readonly LuaExpression[] {
    const tokens = this.#tokens;
    const { type, text } = tokens.at;
    if (type === "string") {
      tokens.advance();
      return [singleValued(() => text)];
    }
    if (tokens.is("{")) return [this.#table()];
    if (!tokens.take("(")) tokens.fail("function arguments expected");
    if (tokens.take(")")) return [];
    const list = this.#expressions();
    tokens.expectClosing(")", "(", line);
    return list;
  }

  #table(): LuaExpression {
    const tokens = this.#tokens;
    const { line } = tokens.at;
    tokens.expect("{");
    const items: LuaExpression[] = [];
    const fields: LuaField[] = [];
    while (!tokens.is("}")) {
      if (tokens.take("[")) {
        const key = this.#expression().one;
        tokens.expect("]");
        tokens.expect("=");
        fields.push({ key, value: this.#expression().one });
      } else if (tokens.at.type === "name" && tokens.peek().text === "=" && tokens.peek().type === "symbol") {
        const name = tokens.name();
        tokens.advance();
        fields.push({ key: () => name, value: this.#expression().one });
      } else items.push(this.#expression());
      if (!tokens.take(",") && !tokens.take(";")) break;
    }
    tokens.expectClosing("}", "{", line);
    return table(this.#machine, items, fields, line);
  }

  /** Parses a function from its parameter list to its `end`. A method gets the implicit parameter `self`. */
  #function(line: number, isMethod: boolean): Evaluate {
    const tokens = this.#tokens;
    const outer = this.#scope;
    tokens.expect("(");
    const names = isMethod ? ["self"] : [];
    let hasVarargs = false;
    while (!tokens.is(")")) {
      hasVarargs = tokens.take("...");
      if (hasVarargs) break;
      if (tokens.at.type !== "name") tokens.fail("<name> or '...' expected");
      names.push(tokens.name());
      if (!tokens.take(",")) break;
    }
    tokens.expect(")");
    const scope = new LuaScope(outer, hasVarargs);
    this.#scope = scope;
    for (const name of names) scope.declare(name);
    if (hasVarargs) scope.declare("arg");
    const body = this.#block();
    tokens.expectClosing("end", "function", line);
    this.#scope = outer;
    const made = { parameters: names.length, hasVarargs, hasArgTable: !scope.usesVarargs, body };
    return functionMaker(this.#machine, this.#chunk, made, scope.upvalues);
  }
}
