import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { RedisGenerator } from "./generator.ts";
import { RealRedisConnection } from "./real-server.ts";

it("no random program blocks with a timeout of 0, which means forever", () => {
  const steps = Array.from({ length: 600 }, (_, seed) => new RedisGenerator(seed).program()).flat();
  const waits = steps.flatMap((step) =>
    step.op === "cmd" && /^(B[LRZ]|WAIT)/i.test(step.args[0] ?? "") ? [step.args] : [],
  );
  expect(waits.length).toBeGreaterThan(100);
  expect(waits.filter((args) => !["0.02", "10", "50", "x", "-1"].includes(args.at(-1) ?? ""))).toEqual([]);
});

it("a server that never responds is abandoned, and later requests to it fail too", async () => {
  const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  onTestFinished(() => void silent.close());
  await once(silent, "listening");
  const connection = await RealRedisConnection.open((silent.address() as AddressInfo).port);
  expect(await connection.command(["BZPOPMAX", "z", "-0"], 1)).toBeNull();
  expect(await connection.command(["PING"])).toBeNull();
});
