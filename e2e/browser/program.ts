import type { ChildProcess } from "node:child_process";

/** Waits for the URL that `npm start` or `lockstep` prints. */
export function printedAddress(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let printed = "";
    child.stdout?.on("data", (chunk: Buffer) => {
      printed += chunk.toString();
      const [, address] = /Lockstep: (\S+)/.exec(printed) ?? [];
      if (address !== undefined) resolve(address);
    });
    child.on("exit", () => reject(new Error(`it ended, and printed: ${printed}`)));
  });
}
