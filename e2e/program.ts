import type { ChildProcess } from "node:child_process";

/** Of `npm start` and `lockstep`. */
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
