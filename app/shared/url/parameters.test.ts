import * as fc from "fast-check";
import { expect, it } from "vitest";
import { DEFAULT_CONFIG } from "../../../engine/index.ts";
import { specOf } from "../../playback/live/open-url.ts";
import { isLink } from "../link/fragment.ts";
import { parseParams } from "./location.ts";
import { readParameters } from "./parameters.ts";

const read = (search: string) => readParameters(parseParams(search));

it("reads valid parameters", () => {
  const search = "?story=pause-open-write&members=3&timing=etcd&seed=42&speed=0.01&lang=zh-CN&theme=dark&autoplay=0";
  expect(read(search)).toStrictEqual({
    values: {
      story: "pause-open-write",
      members: 3,
      timing: "etcd",
      seed: 42,
      speed: 0.01,
      lang: "zh-CN",
      theme: "dark",
      autoplay: false,
    },
    problems: [],
  });
  expect(read("?speed=max").values.speed).toBe("max");
});

it.each([
  ["", true],
  ["=1", true],
  ["=true", true],
  ["=0", false],
  ["=false", false],
  ["=no", undefined],
])("reads a switch that ends in “%s” as %s", (ending, isOn) => {
  expect(read(`?stack${ending}&services${ending}`).values).toEqual({ stack: isOn, services: isOn });
});

it("ignores unknown parameters, and uses defaults for missing ones", () => {
  const { values, problems } = read("?utm_source=x&__proto__=1&toString=2");
  expect({ values, problems }).toStrictEqual({ values: {}, problems: [] });
  expect(specOf(values, 7)).toStrictEqual({ seed: 7, config: DEFAULT_CONFIG });
});

it.each([
  ["story", "../x"],
  ["members", "0"],
  ["members", "10"],
  ["members", "3.5"],
  ["members", "1e1"],
  ["members", ""],
  ["members", " 3"],
  ["seed", "-1"],
  ["seed", "9007199254740992"],
  ["seed", "0x10"],
  ["timing", "constructor"],
  ["timers", "500"],
  ["timers", "500,1000"],
  ["rules", "Paper"],
  ["speed", "2"],
  ["lang", "xx"],
  ["theme", "<script>"],
  ["autoplay", "yes"],
])("reports %s=%s and ignores it", (name, value) => {
  const { values, problems } = read(`?${new URLSearchParams({ [name]: value }).toString()}`);
  expect(values).toStrictEqual({});
  expect(problems).toStrictEqual([{ kind: "parameter", name, value }]);
});

it("never throws for any URL, and quotes at most 40 characters in a problem", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary" }), (text) => {
      for (const name of ["members", "speed", "lang"])
        for (const problem of read(`?${name}=${text}`).problems)
          expect(problem.kind === "parameter" && problem.value.length).toBeLessThanOrEqual(40);
    }),
  );
});

it("only a fragment that looks like a link is treated as one", () => {
  expect(["#s=1.x", "#a=1&s=1.x", "#s="].map(isLink)).toStrictEqual([true, true, true]);
  expect(["", "#", "#chapter-2", "#ss=1"].map(isLink)).toStrictEqual([false, false, false, false]);
});
