import { afterEach, expect, it, vi } from "vitest";
import { SECOND } from "../base/units.ts";
import type { GatewayOutput } from "../gateway/protocol.ts";
import { SPEC } from "../../e2e/fixtures/gateway/test-session.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { createGatewayCoordinator } from "./gateway-coordinator.ts";

afterEach(() => void vi.unstubAllGlobals());

// The ports stop reading from clients while too many inputs are unacknowledged.
it.each([0, 1])("at speed %d, an input without a response is still acknowledged", async (speed) => {
  const sent: GatewayOutput[] = [];
  const socket = {
    readyState: 1,
    onopen: () => undefined,
    onmessage: (_event: { data: string }) => undefined,
    send: (data: string) => sent.push(...JSON.parse(data)),
    close: () => undefined,
  };
  function FakeWebSocket() {
    return socket;
  }
  vi.stubGlobal("WebSocket", Object.assign(FakeWebSocket, { OPEN: 1 }));
  const page = createGatewayCoordinator(ALL_SYSTEMS, null);
  await page.open("w", SPEC, [], null);
  await page.advance("w", 3 * SECOND, 60_000);
  await page.attach("w", "ws://unused", () => undefined);
  await page.pace("w", speed);
  socket.onopen();
  const acknowledged = () => sent.reduce((sum, one) => sum + (one.is === "taken" ? one.count : 0), 0);
  const inputs = [
    { do: "open", connection: 1, to: "n1", name: "client" },
    { do: "call", connection: 1, call: 1, method: "Watch/Watch", token: null, hasLeader: false, bytes: null },
  ];
  try {
    for (const [i, input] of inputs.entries()) {
      socket.onmessage({ data: JSON.stringify([{ type: "outside", client: "p1", input }]) });
      await expect.poll(acknowledged, { timeout: 30_000 }).toBe(i + 1);
    }
    expect(sent.filter(({ is }) => is === "closed" || is === "message")).toEqual([]);
  } finally {
    await page.close("w");
  }
});
