/** Starts the gateway, with or without its page, as a child process on free ports. For tests and benchmarks. */
import { type ChildProcess, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";

export const LOCKSTEP = fileURLToPath(new URL("../../../bin/lockstep.mjs", import.meta.url));
export const WITH_PAGE = ["--gateway", "--ports", "0,0,0", "--port", "0", "--no-open"];

export interface LaunchedGateway {
  readonly child: ChildProcess;
  readonly endpoints: readonly string[];
  /** The page's URL. Empty if there is no page. */
  readonly address: string;
}

export function launch(args: readonly string[], program = LOCKSTEP): Promise<LaunchedGateway> {
  const child = spawn(process.execPath, [program, ...args]);
  return new Promise((resolve, reject) => {
    let printed = "";
    const read = (chunk: Buffer): void => {
      printed += chunk.toString();
      const [, alone, beside, address = ""] = /etcd at (\S+)\n|etcd: (\S+),[^]*Lockstep: (\S+)\n/.exec(printed) ?? [];
      const endpoints = (alone ?? beside)?.split(",");
      if (endpoints !== undefined) resolve({ child, endpoints, address });
    };
    for (const stream of [child.stdout, child.stderr]) stream.on("data", read);
    child.on("exit", () => reject(new Error(`the gateway exited with this output: ${printed}`)));
  });
}
