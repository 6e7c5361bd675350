import { readFileSync } from "node:fs";

/** Reads UTF-8, or UTF-16 with a byte order mark, which is what `>` writes in Windows PowerShell. */
export function readTextFile(path: string): string {
  const bytes = readFileSync(path);
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)];
  return new TextDecoder(encoding).decode(bytes);
}
