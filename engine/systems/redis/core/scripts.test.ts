import { expect, it } from "vitest";
import { OK } from "./reply.ts";
import { SCRIPT_START, ScriptEngine, type ScriptState } from "./script-engine.ts";

const HOST = { now: 0, call: () => OK, checkCommand: () => null };

function run(engine: ScriptEngine, state: ScriptState, source: string) {
  engine.state = state;
  const reply = engine.run(source, [], [], HOST);
  return { reply, state: engine.state };
}

it("a reused engine behaves like a new one, and retains nothing from earlier scripts", () => {
  const used = new ScriptEngine();
  const scripts = [
    "local n = 0 local function f() n = n + 1 return n end f() return f()",
    "return math.random(1000)",
    "cjson.encode_number_precision(3) return cjson.encode(1/3)",
    "KEYS[1] = 'left over' return #KEYS",
    "error('boom')",
    "local function deep() return 1 + deep() end return deep()",
    "x = 1",
  ];
  for (const source of scripts) run(used, SCRIPT_START, source);
  for (const source of scripts) {
    expect(run(used, SCRIPT_START, source)).toEqual(run(new ScriptEngine(), SCRIPT_START, source));
  }
});

it("everything that persists between scripts is in the returned state", () => {
  const first = run(new ScriptEngine(), SCRIPT_START, "cjson.encode_number_precision(3) return math.random(1000)");
  const [a, b] = [1, 2].map(() =>
    run(new ScriptEngine(), first.state, "return {math.random(1000), cjson.encode(1/3)}"),
  );
  expect(a).toEqual(b);
  expect(a?.reply).toMatchObject({ items: [{}, { value: "0.333" }] });
});

it("format prints non-finite numbers as C does, for every conversion", () => {
  const source = "return string.format('%e %E %f %05g %+.1f|%6G', 1/0, -1/0, 1/0, 1/0, 1/0, 1/0)";
  expect(run(new ScriptEngine(), SCRIPT_START, source).reply).toMatchObject({
    value: "inf -INF inf   inf +inf|   INF",
  });
});

it("a syntax error names the nearby character, gives a control character by its code, and omits a NUL", () => {
  const replyOf = (source: string) => run(new ScriptEngine(), SCRIPT_START, source).reply;
  expect(replyOf("$")).toMatchObject({ value: expect.stringMatching(/unexpected symbol near '\$'$/u) });
  expect(replyOf("\u0001")).toMatchObject({ value: expect.stringMatching(/unexpected symbol near 'char\(1\)'$/u) });
  expect(replyOf("\0$")).toMatchObject({ value: expect.stringMatching(/unexpected symbol$/u) });
});
