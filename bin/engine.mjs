import { existsSync } from "node:fs";

/**
 * The gateway's part in Node. A package holds it; a clone builds it when it is needed.
 *
 * @returns {Promise<typeof import("../engine/cli/gateway/index.ts")>}
 */
export async function loadEngine() {
  const builder = new URL("../.ci/gateway.mjs", import.meta.url);
  if (existsSync(builder)) await (await import(builder.href)).buildGatewayProgram();
  return await import(new URL("../dist-gateway/node.mjs", import.meta.url).href);
}
