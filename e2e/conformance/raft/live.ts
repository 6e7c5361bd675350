/**
 * `conformance raft --live COUNT [FIRST]`: runs random scripts on go.etcd.io/raft and on Lockstep's Raft, and compares
 * the output.
 *
 * A script ends where the library panics. A script that differs is shrunk and printed as a transcript.
 */
import { UsageError } from "../../../engine/node/usage.ts";
import { randomScript } from "./generator.ts";
import { type ScriptCommand, RaftLibraryOracle } from "./oracle.ts";
import { interpreterFor, runTranscript } from "./suite.ts";
import { parseTranscript } from "./transcript.ts";

/** @returns the exit code */
export async function live(args: readonly string[]): Promise<number> {
  const [count, first] = [Number(args[0] ?? "500"), Number(args[1] ?? "1")];
  if (!Number.isSafeInteger(count) || !Number.isSafeInteger(first) || count < 1)
    throw new UsageError("usage: conformance raft --live COUNT [FIRST]");
  const oracle = RaftLibraryOracle.build();
  if (typeof oracle === "string") {
    process.stdout.write(`skipped: ${oracle}\n`);
    return 0;
  }
  let failed = 0;
  try {
    for (let seed = first; seed < first + count; seed += 1) {
      const script = scriptOf(seed);
      if (!differs(oracle, script)) continue;
      failed += 1;
      const transcript = transcriptOf(oracle, shrink(oracle, script));
      process.stdout.write(`FAILED seed ${seed}\n${transcript}${runTranscript(transcript)}\n`);
    }
  } finally {
    oracle.remove();
  }
  process.stdout.write(`${count - failed} passed, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}

/** Generates a script while running it on Lockstep's Raft. The script ends if that throws. */
function scriptOf(seed: number): readonly ScriptCommand[] {
  const script: ScriptCommand[] = [];
  let interpreter: ReturnType<typeof interpreterFor> | null = null;
  try {
    randomScript(seed, (text, input = "") => {
      script.push({ text, input });
      const commands = parseTranscript(formatCommand({ text, input }, ""));
      interpreter ??= interpreterFor(commands);
      return commands.map((command) => interpreter?.run(command)).join("");
    });
  } catch {
    // The comparison reports this, unless the library fails there too.
  }
  return script;
}

function differs(oracle: RaftLibraryOracle, script: readonly ScriptCommand[]): boolean {
  const transcript = transcriptOf(oracle, script);
  return transcript !== "" && runTranscript(transcript) !== null;
}

/** The script with the library's output, as far as the library got. */
function transcriptOf(oracle: RaftLibraryOracle, script: readonly ScriptCommand[]): string {
  return oracle
    .answers(script)
    .map((answer, i) => formatCommand(script[i] as ScriptCommand, answer))
    .join("");
}

function formatCommand({ text, input }: ScriptCommand, answer: string): string {
  return `${text}\n${input === "" ? "" : `${input}\n`}----\n${answer.replace(/\n$/, "")}\n\n`;
}

/** Shrinks a script by removing ever smaller chunks for as long as the output still differs. */
function shrink(oracle: RaftLibraryOracle, script: readonly ScriptCommand[]): readonly ScriptCommand[] {
  let rest = script;
  for (let size = Math.ceil(script.length / 2); size >= 1; size = Math.floor(size / 2))
    for (let at = 0; at < rest.length;) {
      const shorter = [...rest.slice(0, at), ...rest.slice(at + size)];
      if (isDeterministic(shorter) && differs(oracle, shorter)) rest = shorter;
      else at += 1;
    }
  return rest;
}

/**
 * The library randomises election timeouts, so a script is deterministic only if it sets a node's timeout before
 * ticking it.
 */
function isDeterministic(script: readonly ScriptCommand[]): boolean {
  return script.every(({ text }, i) => {
    const node = /^tick-\w+ (\d+)/.exec(text)?.[1];
    return node === undefined || script[i - 1]?.text.startsWith(`set-randomized-election-timeout ${node} `) === true;
  });
}
