import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { startEtcd } from "./cluster.ts";

const POST = `fetch(process.env.ETCD_URLS.split(",")[0] + "/v3/" + process.argv[1], { method: "POST", body: process.argv[2] })`;
const FUNCTIONS = `
  post() { "$NODE" -e "$POST" "$1" "$2"; }
  lock() { post lease/grant '{"ID":7,"TTL":60}'; _=$(post lock/lock '{"name":"am9i","lease":7}'); }
  revoke() { post lease/revoke '{"ID":7}'; }
`;

async function lossesOf(script: string): Promise<string[]> {
  const etcd = await startEtcd({});
  const env = { ...process.env, ...etcd.env, NODE: process.execPath, POST };
  const ran = promisify(execFile)("sh", ["-c", FUNCTIONS + script], { env });
  await ran.catch(() => undefined);
  const { lost } = await etcd.stop();
  await ran;
  return lost.map(({ lock, cause }) => `${lock} ${cause}`);
}

describe.skipIf(process.platform === "win32")("a lock that a shell script took", () => {
  it("is released by a later command of that script", async () => {
    expect(await lossesOf("lock; revoke; true")).toEqual([]);
  });

  it("is lost if another job revokes it while its own job still runs", async () => {
    // The first job runs until the second has closed the pipe.
    const script = "(lock; while echo locked; do :; done) | (read line; revoke; true)";
    expect(await lossesOf(script)).toEqual(["job revoked"]);
  });
});
