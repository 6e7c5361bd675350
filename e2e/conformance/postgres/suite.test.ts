import { expect, it } from "vitest";
import { requiredRecordings } from "../recordings.ts";
import { textOf } from "../trace-lines.ts";
import { randomProgram } from "./generator.ts";
import { postgresSuite } from "./suite.ts";

it.each(requiredRecordings("postgres"))("%s: responds and blocks as the real server did", async (name, text) => {
  expect(await postgresSuite.run(name, text)).toBeNull();
});

it("reports a differing response or session, with its line", async () => {
  const heard = { A: [{ said: [{ tag: "BEGIN" }], status: "T" }] };
  const steps = ["BEGIN", "COMMIT"].map((sql) => ({ op: "query", conn: "A", sql, heard, sessions: ["idle"] }));
  expect(await postgresSuite.run("x", textOf([{ op: "case" }, ...steps]))).toMatch(
    /^line 1: A> BEGIN.*idle in transaction.*line 2: A> COMMIT/s,
  );
});

it("random programs produce waits, deadlocks, timeouts and conflicts", () => {
  const all = JSON.stringify(Array.from({ length: 24 }, (_, seed) => randomProgram(seed, true)));
  const wanted = ["waits: advisory", "waits: transactionid", "queued", "40P01", "40001", "55P03", "25P03", "23505"];
  expect(wanted.filter((word) => !all.includes(word))).toEqual([]);
});
