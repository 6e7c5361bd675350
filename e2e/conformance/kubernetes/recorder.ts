/** Records a program against a real API server: direct calls, and elections run by the Go listings. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { LOCK } from "../../../engine/labs/locks/kube-lease/lock.ts";
import { listingSource } from "../../fixtures/listing-files.ts";
import { type HttpAnswer, keepModelledFields, type RealApiServer, responseOf } from "./real-server.ts";
import { ELECTED, type KubeLine, Placeholders } from "./recording.ts";

/**
 * Disables optimisation, to build faster.
 *
 * @returns the executable's path
 */
export function buildElectors(folder: string): string {
  const sources = join(import.meta.dirname, "electors");
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(sources)) copyFileSync(join(sources, name), join(folder, name));
  for (const variant of Object.keys(LOCK.variants)) {
    mkdirSync(join(folder, variant));
    writeFileSync(join(folder, variant, "listing.go"), listingSource(`${LOCK.id}-${variant}`, "go"));
  }
  process.stderr.write("building the listings with client-go; the first time this takes some minutes\n");
  execFileSync("go", ["test", "-c", "-vet=off", "-gcflags=all=-N -l -dwarf=false", "-o", "electors.exe"], {
    cwd: folder,
  });
  return join(folder, "electors.exe");
}

export async function recordProgram(
  server: RealApiServer,
  electors: string,
  program: readonly KubeLine[],
): Promise<readonly KubeLine[]> {
  await server.clear();
  const names = new Placeholders();
  const lines: KubeLine[] = program.filter(({ op }) => op === "case" || op === "elector");
  async function serve(line: KubeLine): Promise<HttpAnswer | null> {
    if (!("request" in line)) {
      lines.push(line);
      return null;
    }
    const arrives = line.op === "call" || line.lost === undefined || line.lost === "answer";
    const answer = arrives ? await server.ask(names.expand(line.request)) : null;
    const request =
      "lease" in line.request ? { ...line.request, lease: keepModelledFields(line.request.lease) } : line.request;
    lines.push({
      ...line,
      request: names.mask(request),
      ...(answer && { response: names.normalise(responseOf(answer)) }),
    });
    return answer;
  }
  const [head, ...candidates] = lines;
  const calls = program.filter(({ op }) => op === "call");
  if (candidates.length === 0) for (const call of calls) await serve(call);
  else await elect(electors, { ...head, url: server.url, name: ELECTED, electors: candidates, calls }, serve);
  return lines;
}

async function elect(
  program: string,
  election: object,
  serve: (line: KubeLine) => Promise<HttpAnswer | null>,
): Promise<void> {
  const child = spawn(program, ["-test.timeout=2m"], { stdio: ["pipe", "pipe", "ignore"] });
  const ended = once(child, "exit");
  try {
    child.stdin.write(`${JSON.stringify(election)}\n`);
    for await (const line of createInterface(child.stdout))
      if (line.startsWith("{")) child.stdin.write(`${JSON.stringify(await serve(JSON.parse(line) as KubeLine))}\n`);
    if ((await ended)[0] !== 0) throw new Error("the electors failed");
  } finally {
    child.kill();
  }
}
