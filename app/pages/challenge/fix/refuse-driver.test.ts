import { expect, it } from "vitest";
import { labOfText } from "../../../../engine/guest/testing.ts";
import { sample } from "../../../../e2e/fixtures/own-locks/samples.ts";
import { confirmed, joinSource } from "../../../../engine/api/lock-labs.ts";
import { driverOf, type Prepared } from "../../failures/program.ts";
import { specFor } from "../../failures/search.ts";
import { refuseDriver } from "./refuse-driver.ts";

const MODULE = `import Redis from "ioredis";
const redis = new Redis();
export const acquireLock = (name) => redis.set(name, "1", "EX", 5, "NX");
export const releaseLock = (name) => redis.del(name);`;

const prepare = (text: string): Prepared => ({ spec: specFor({ seed: 1 }, labOfText(text)) });

it("refuses a drafted, a pasted and an unfinished driver", { timeout: 30_000 }, () => {
  const drafted = prepare(MODULE);
  const draft = driverOf(drafted)!;
  const pasted = prepare(joinSource({ module: MODULE, driver: confirmed(draft) }));
  for (const prepared of [drafted, pasted, { untested: "Finish the driver.", line: 9, draft }])
    expect(refuseDriver(prepared)).toEqual({ untested: expect.stringContaining("must be a client"), line: 0 });
});

it("passes on a client, and a client's own error", () => {
  for (const prepared of [prepare(sample("redis-buggy")), { untested: "SyntaxError", line: 2 }])
    expect(refuseDriver(prepared)).toBe(prepared);
});
