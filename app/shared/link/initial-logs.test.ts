import * as v from "valibot";
import { expect, it } from "vitest";
import { DEFAULT_CONFIG } from "../../../engine/run/config.ts";
import { FIGURE_7 } from "../../../engine/story/scripts/raft/figure-7.ts";
import { ConfigSchema } from "./schema.ts";

it("accepts the logs of Figure 7", () => {
  expect(v.parse(ConfigSchema, FIGURE_7.spec.config)).toEqual(FIGURE_7.spec.config);
});

it.each([
  ["[[1]]", /1 logs for 2/],
  ["[[2, 1], []]", /decreases at index 2 of n1/],
  ["[[1, 3], [2, 3]]", /Term 3/],
  ["[[1, 2], [1, 1, 2]]", /Term 2/],
  ["[[0], []]", /0/],
  ["[1, 2]", /Array/],
  ["[[1], [1]]", /Only the Raft sandbox/, "etcd"],
])("refuses the logs %s, and names the field", (logs, message, system = "register") => {
  const { issues } = v.safeParse(ConfigSchema, {
    ...DEFAULT_CONFIG,
    members: 2,
    system,
    initialLogs: JSON.parse(logs),
  });
  expect([issues?.[0].path?.[0].key, issues?.[0].message]).toEqual(["initialLogs", expect.stringMatching(message)]);
});
