import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CONSOLE_TEXT_MAX } from "../../../engine/index.ts";
import type { RunView } from "../../playback/playback.ts";
import type { Answer } from "../../sdk/protocol.ts";
import { readOptions } from "./options.ts";
import { requestQueue } from "./port.ts";
import { readCommand } from "./read-command.ts";
import { readRequest } from "./requests.ts";
import { RequestError } from "./content.ts";

const VIEW = { leader: { id: "n2", term: 1 }, lock: { holds: "c2" }, clients: ["c1", "c2"] } as unknown as RunView;

describe("a frame's URL", () => {
  it("takes parameters from both the fragment and the query, and the fragment wins", () => {
    expect(
      readOptions({ search: "?theme=dark&seed=1&utm_source=x", hash: "#seed=2&at=step:8+&until=1.5&show=none" }, false),
    ).toEqual({
      options: { theme: "dark", seed: 2, at: "step:8+", until: 1.5, show: [] },
      invalidOptions: [],
    });
  });

  it.each(["at=-1", "at=1.2.3", "until=99999", "members=10", "show=title,x", "lang=fr", "constructor=1"])(
    "ignores %s, and lists the allowed values",
    (given) => {
      const { options, invalidOptions } = readOptions({ search: "", hash: `#${given}` }, false);
      expect([options, invalidOptions.map((one) => [one.given, one.allowed.length > 0])]).toEqual([
        {},
        [[given, true]],
      ]);
    },
  );
});

describe("a host's run request", () => {
  it.each([{}, { terminal: 1 }, { terminal: 4 }])("is accepted with %o", (fields) => {
    const request = { type: "run", text: "put k 1", ...fields };
    expect(readRequest({ id: 1, ...request })).toEqual(request);
  });

  it.each([{ terminal: 0 }, { terminal: 5 }, { terminal: 1.5 }, { text: 1 }])("is rejected with %o", (fields) => {
    expect(() => readRequest({ type: "run", text: "put k 1", ...fields })).toThrow("invalid");
  });

  it("has the size limit of a paste", () => {
    const text = "x".repeat(CONSOLE_TEXT_MAX);
    expect(() => readRequest({ type: "run", text })).not.toThrow();
    expect(() => readRequest({ type: "run", text: `${text}x` })).toThrow("invalid");
  });
});

describe("a host's command", () => {
  it("resolves “leader”, “holder” and client letters to process ids", () => {
    const links = [
      { from: "leader", to: "A" },
      { from: "holder", to: "n1" },
    ];
    expect(readCommand({ type: "cut", links }, VIEW)).toEqual({
      type: "cut",
      links: [
        { from: "n2", to: "c1" },
        { from: "c2", to: "n1" },
      ],
    });
  });

  it("is rejected for any other input, including cyclic and huge values", async () => {
    const circle: Record<string, unknown> = { type: "cut" };
    circle["links"] = [circle];
    const examples: [unknown][] = [[circle], [Object.assign([], { length: 2 ** 31 })]];
    await fc.assert(
      fc.property(fc.anything(), (command) => {
        expect(() => readCommand(command, VIEW)).toThrow(RequestError);
      }),
      { seed: 1, examples },
    );
  });
});

it("limits responses to a flood of requests, and accepts requests again in the next second", () => {
  const answers: Answer[] = [];
  const take = requestQueue(
    () => new Promise(() => {}),
    (answer) => answers.push(answer),
  );
  for (let id = 0; id < 100_000; id += 1) take({ id }, 0);
  take({ id: "later" }, 1_000);
  expect([answers.length, answers[0]?.id, answers.at(-1)?.id]).toEqual([1_951, 50, "later"]);
});
