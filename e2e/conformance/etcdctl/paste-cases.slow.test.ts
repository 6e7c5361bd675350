import { describe, expect, it } from "vitest";
import { SECOND } from "../../../engine/base/units.ts";
import { PASTE_CASES } from "./paste-cases.ts";
import { Reader } from "./reader.ts";

// The site's prompt sends `paste`, and the SDK's `run` sends `submit`.
for (const input of ["paste", "submit"] as const)
  describe.each(Object.entries(PASTE_CASES))(`${input}: %s`, (_, cases) => {
    it.each(cases)("$name", async ({ blocks, printed, notices }) => {
      const reader = new Reader();
      for (const text of blocks) await reader.send({ do: input, text });
      await reader.wait(5 * SECOND);
      expect([reader.printed, reader.notices]).toEqual([printed, notices]);
    });
  });

it("a prompt at the end of a paste waits for a typed password, which may look like a command", async () => {
  const reader = await Reader.of("role add a\nuser add root");
  for (const text of ["get a", "get a", "auth enable", "put a 1 --user 'root:get a'"])
    await reader.send({ do: "line", text });
  expect([reader.printed["t1"], reader.notices]).toEqual([expect.stringMatching(/Enabled\nOK\n$/), []]);
});

it("a typed password never stands for the one that the console has supplied", async () => {
  const reader = await Reader.of("user add root\nauth enable");
  await reader.send({ do: "line", text: "put a 1 --user root:guess; put a 1 --user root:lockstep" });
  expect(reader.printed["t1"]).toMatch(/authentication failed.*\nOK\n$/);
});

it("nothing stands for a password that the user chose, even if the console would supply the same", async () => {
  const reader = await Reader.of("user add root:lockstep\nauth enable", "put a 1 --user root:guess");
  expect([reader.printed["t1"], reader.notices]).toEqual([expect.stringContaining("authentication failed"), []]);
});

it("a timeout ends its command at its time", async () => {
  const reader = await Reader.of("timeout 2 etcdctl watch a\necho after");
  await reader.wait(0.99 * SECOND);
  expect(reader.printed).toEqual({});
  await reader.wait(0.02 * SECOND);
  expect(reader.printed).toEqual({ t1: "after\n" });
});
