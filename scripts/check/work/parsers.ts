/** Each parser that we wrote, as a function of its text. `work.slow.test.ts` bundles this file and counts its steps. */
import { readChallengeFile } from "../../../app/shared/challenge/file.ts";
import { decodeLink } from "../../../app/shared/link/link.ts";
import { decodeFile } from "../../../app/shared/link/run-file.ts";
import { readMemberList } from "../../../app/views/live/describe/member-list.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import { readFaults } from "../../../engine/gateway/faults/file.ts";
import { FaultProblem } from "../../../engine/gateway/faults/problem.ts";
import { unreachableFaults } from "../../../engine/gateway/faults/unreachable.ts";
import { gatewaySpec } from "../../../engine/gateway/spec.ts";
import { ConsoleText } from "../../../engine/mask/console.ts";
import { PasswordMasks } from "../../../engine/mask/passwords.ts";
import { maskProgram } from "../../../engine/mask/program.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";
import { EffectList } from "../../../engine/bus/process.ts";
import { completions, toolFor } from "../../../engine/systems/etcd/core/ctl/complete.ts";
import { Console } from "../../../engine/systems/etcd/core/ctl/console.ts";
import { typedIntoTxn } from "../../../engine/systems/etcd/core/ctl/transcript.ts";
import { Files } from "../../../engine/systems/etcd/core/shell/files.ts";
import { Shell } from "../../../engine/systems/etcd/core/shell/shell.ts";
import { SqlError } from "../../../engine/systems/postgres/core/errors.ts";
import { parse } from "../../../engine/systems/postgres/core/sql/parser.ts";
import { Machine } from "../../../engine/systems/redis/core/lua/machine.ts";
import { compile } from "../../../engine/systems/redis/core/lua/parser.ts";
import { LuaSyntaxError, LuaTable } from "../../../engine/systems/redis/core/lua/value.ts";
import type { Tools } from "../../../engine/systems/etcd/core/shell/tools.ts";

const RELEASE = "3.7.4";
const CLIENT = "c1" as ProcessId;
const nothing = (): void => undefined;

/** Any other exception is a defect, and fails the test. */
function refusing(refusal: abstract new (...args: never[]) => unknown, read: () => unknown): void {
  try {
    read();
  } catch (error) {
    if (!(error instanceof refusal)) throw error;
  }
}

export type Parsers = typeof PARSERS;

const PARSERS = {
  /** The real tools read their arguments and input, and stop where they would wait for a member. */
  console(text: string): void {
    const config = { addresses: { "n1:2379": "n1" as ProcessId }, endpoints: "n1:2379", release: RELEASE } as const;
    const process = new Console(config, { id: CLIENT, rng: rngFor(1, CLIENT), out: new EffectList() });
    const ask = { type: "console", client: CLIENT, input: { do: "line", text } } as const;
    process.step({ type: "asked", ask }, { mono: 0, wall: 0, awake: 0 });
    completions(text, RELEASE);
  },
  /** Every tool ends at once, so the whole text is read. */
  transcript(text: string): void {
    const tools: Tools = {
      has: (name) => name === "etcdctl",
      toolFor: (word, loosely) => toolFor(word, loosely, RELEASE),
      releaseHint: () => null,
      start: () => shell.onExit(0, false),
      sleep: () => shell.onExit(0, false),
      isEndless: () => false,
      clock: () => ({ awake: 0, wall: 0 }),
      typedInto: typedIntoTxn,
      preset: () => null,
    };
    const shell: Shell = new Shell(tools, { write: nothing, say: nothing, echo: nothing }, new Files());
    shell.enter(`${text}\n`);
    shell.runQueued();
  },
  faults: (text: string): void =>
    refusing(FaultProblem, () => unreachableFaults(readFaults(text, gatewaySpec(1, [1, 2, 3]).config), 3)),
  sql: (text: string): void => refusing(SqlError, () => parse(text)),
  lua: (text: string): void =>
    refusing(LuaSyntaxError, () => compile(text, "script", new Machine("script", new LuaTable(), new LuaTable()))),
  memberList: (text: string): unknown => readMemberList(text),
  link: (text: string): unknown => decodeLink(text),
  passwords(text: string): void {
    const log = [{ n: 0, at: 0, command: { type: "console", client: CLIENT, input: { do: "paste", text } } }] as const;
    new ConsoleText([log]).mask([], new PasswordMasks(text))(log);
  },
  credentials: (text: string): unknown => maskProgram(text, new PasswordMasks(text)),
  file: (text: string): Promise<unknown> => decodeFile(new Blob([text])),
  challenge: (text: string): Promise<unknown> => readChallengeFile(new Blob([text])),
};

// The bundle is a script, which has no exports.
Object.assign(globalThis, { PARSERS });
