/** Runs one command whose aliases and substitutions are expanded, or says what the shell must start for it. */
import type { Micros } from "../../../../base/units.ts";
import { type Bytes, fromText } from "../api/bytes.ts";
import { changeAliases, changeVariables, exitCodeOf, isBuiltin, timeoutOf } from "./builtins.ts";
import type { EngineRules } from "./engine-rules.ts";
import { expandWords, type Variables } from "./expand.ts";
import { Unsupported } from "./filters/filter.ts";
import { isFilter, runFilter } from "./filters/index.ts";
import { COMPOUND, NESTED_MAX, readCommand } from "./grammar.ts";
import { type Job, pipeOf, Refused, type TimeLimit, unsupported } from "./job.ts";
import { startsWithLacking } from "./lacking.ts";
import { runOlderProgram } from "./older-programs.ts";
import { refuseOtherFiles } from "./other-forms.ts";
import type { ShellParts } from "./parts.ts";
import { isProgram, runProgram, sleepSpan } from "./programs.ts";
import type { Router } from "./router.ts";
import { literal, pipelineOf, type ShellPipeline, type SimpleCommand } from "./syntax.ts";
import { stripWrappers, WRAPPERS } from "./wrappers.ts";

export interface ToolCall {
  readonly is: "tool";
  readonly tool: string;
  readonly args: readonly string[];
  /** Null for the keyboard. */
  readonly stdin: Bytes | null;
  readonly env: Variables;
}

/** The commands of `sh -c` or `timeout`. */
export interface Script {
  readonly is: "script";
  readonly steps: readonly ShellPipeline[];
  readonly stdin: Bytes | null;
  readonly env: Variables;
  readonly limit?: TimeLimit | undefined;
}

export type Outcome =
  | ToolCall
  | Script
  /** `done`: a program has ended. `set`: the shell has changed itself, and read no input. `exit`: the shell must end. */
  | { readonly is: "done" | "set" | "exit"; readonly code: number }
  | { readonly is: "sleep"; readonly span: Micros }
  | { readonly is: "lacking"; readonly words: readonly string[] };

interface Call {
  readonly job: Job;
  readonly name: string;
  readonly args: readonly string[];
  readonly stdin: Bytes | null;
  /** The variables that are set for this command alone. */
  readonly own: Variables;
}

const SHELLS = /^(?:\/(?:usr\/)?bin\/)?(?:ba|z|da)?sh$/;
/** The settings of etcdctl that change what a command does here. */
const SETTINGS = ["ENDPOINTS", "USER", "PASSWORD", "WRITE_OUT", "COMMAND_TIMEOUT", "WATCH_KEY", "WATCH_RANGE_END"];

/** Whether another program, such as `etcdctl lock`, needs a shell of its own to run this one. */
export function needsShell(path: string, rules: EngineRules): boolean {
  const isOwn = rules.hasStrictPrograms && (isProgram(path, rules) || isFilter(path) || path === "timeout");
  return isOwn || SHELLS.test(path) || /(?:^|\/)(?:sleep|etcd[cu]tl)$/.test(path);
}

export class Commands {
  readonly #parts: ShellParts;
  readonly #router: Router;

  constructor(parts: ShellParts, router: Router) {
    this.#parts = parts;
    this.#router = router;
  }

  /** Whether a command may begin with this word. */
  knows = (word: string): boolean => {
    const { tools, rules, aliases, values } = this.#parts;
    return (
      tools.has(stripWrappers([word], tools.has, rules).name) ||
      tools.toolFor(word, false) !== null ||
      tools.releaseHint(word, []) !== null ||
      isProgram(word, rules) ||
      isBuiltin(word, rules) ||
      word === "sleep" ||
      [WRAPPERS, COMPOUND, aliases].some((words) => words.has(word)) ||
      SHELLS.test(word) ||
      (rules.hasFilters && isFilter(word)) ||
      values.scope.isRefused(`${word}()`)
    );
  };

  /** @param piped the command's input unless it is redirected; null for the keyboard */
  run(job: Job, simple: SimpleCommand, piped: Bytes | null): Outcome {
    const { values, rules, files, tools, screen } = this.#parts;
    const assigned = values.assignmentsOf(simple.assigned);
    const words = values.wordsOf(simple);
    const [first] = words;
    if (rules.refusesOtherForms) refuseOtherFiles(simple, values, files);
    this.#router.openFiles(simple);
    const stdin = this.#redirectedInput(simple) ?? piped;
    if (first === undefined) {
      for (const [variable, value] of Object.entries(assigned)) {
        this.#refuseInOwnProcess(job, `${variable}=…`);
        values.scope.set(variable, value);
      }
      return { is: "set", code: simple.isSubstituted ? values.code : 0 };
    }
    if (values.scope.isRefused(`${first}()`) && !tools.has(first))
      throw new Refused("needs-skipped", { name: `${first}()` });
    const { name, args, env } = stripWrappers(words, tools.has, rules);
    if (rules.parsesWrappers) {
      if (isBuiltin(name, rules) && name !== first) throw unsupported(`${first} ${name}`);
      if (name === "export" && simple.assigned.length > 0) throw unsupported("NAME=… export");
      if (name !== first && !this.knows(name) && !name.includes("/")) return { is: "lacking", words: [name, ...args] };
      if (first === "time" && name !== first) screen.say({ rule: "untimed", figures: {} });
    }
    return this.#dispatch({ job, name, args, stdin, own: { ...assigned, ...env } });
  }

  /** If any program of a pipeline is unknown, none of them runs. A missing program's arguments need no values. */
  lackingIn({ pipe }: ShellPipeline): readonly string[] | null {
    const { rules, values } = this.#parts;
    for (const [i, simple] of pipe.entries()) {
      const name = literal(simple.words[0] ?? []);
      if (name === null || this.knows(name) || (name === "" && rules.refusesOtherForms)) continue;
      if (!rules.skipsLackingPrograms && i > 0) throw new Refused("not-found", { name });
      if (rules.skipsLackingPrograms && (i > 0 || startsWithLacking(`${name} -`, rules)))
        return expandWords(simple, (one) => values.lookUp(one) ?? "", rules);
    }
    return null;
  }

  #dispatch(call: Call): Outcome {
    const { tools, rules } = this.#parts;
    const { name, args, stdin } = call;
    if (SHELLS.test(name) && (args.includes("-c") || rules.refusesOtherForms)) return this.#script(call);
    const hint = tools.has(name) ? null : tools.releaseHint(name, args);
    if (hint !== null) throw new Refused(hint.rule, hint.figures);
    if (isBuiltin(name, rules)) return this.#builtin(call);
    if (isProgram(name, rules) || (rules.hasFilters && isFilter(name)))
      return { is: "done", code: this.#program(call) };
    if (name === "timeout" && rules.parsesWrappers) {
      const { command, limit } = timeoutOf(args, tools.clock().awake);
      if (isBuiltin(command[0] ?? "", rules)) throw unsupported(`timeout … ${command[0]}`);
      return { is: "script", steps: [pipelineOf(command)], stdin, env: this.#environment(call), limit };
    }
    if (name === "sleep" || (rules.spawnsPrograms && name.endsWith("bin/sleep"))) {
      const span = sleepSpan(args);
      if (span === null) throw new Refused("sleep");
      return { is: "sleep", span };
    }
    // Linux has a program named watch too, which repeats a command.
    const repeated = args.find((arg) => arg === "--" || /(?:^|\s)etcdctl(?:\s|$)/.test(arg)) ?? "--";
    if (rules.refusesOtherForms && name === "watch" && repeated !== "--") throw unsupported("watch etcdctl …");
    // A paste may go on through thousands of lines of output, and looking for a near miss is slow.
    const mayBeMisspelt = !rules.goesOnAfterRefusal || /^(?:-|[\w-]+$)/.test(name);
    const tool = tools.has(name) ? name : tools.toolFor(name, mayBeMisspelt);
    if (tool === null) return { is: "lacking", words: [name, ...args] };
    return {
      is: "tool",
      tool,
      args: tools.has(name) ? args : [name, ...args],
      stdin,
      env: this.#toolEnvironment(tool, call),
    };
  }

  #environment({ own, args }: Call): Variables {
    return { ...this.#parts.values.scope.environmentFor(args), ...own };
  }

  /** Also names the settings that the user may expect the tool to see, and that it does not get. */
  #toolEnvironment(tool: string, call: Call): Variables {
    const { values, screen } = this.#parts;
    // `member add` prints the new member's variables without `export`, as lines for its settings file.
    if (tool === "etcd") return { ...values.scope.state.variables, ...call.own };
    const env = this.#environment(call);
    if (tool !== "etcdctl") return env;
    for (const setting of SETTINGS) {
      const name = `ETCDCTL_${setting}`;
      const isSet = values.scope.get(name) !== undefined;
      if (name in env || !(isSet || values.scope.isRefused(name))) continue;
      const flag = `--${setting.replaceAll("_", "-").toLowerCase()}`;
      if (!call.args.some((arg) => arg.startsWith(flag)))
        screen.say({ rule: isSet ? "not-exported" : "runs-without", figures: { name } });
    }
    return env;
  }

  /** bash would run the command in a process of its own, where it changes nothing. */
  #refuseInOwnProcess(job: Job, what: string): void {
    if (!this.#parts.rules.refusesOtherForms) return;
    if (pipeOf(job).length > 1) throw unsupported(job.stage === 0 ? `${what} |` : `| ${what}`);
    if (job.steps[job.step]?.isBackground) throw unsupported(`${what} &`);
  }

  #builtin({ job, name, args }: Call): Outcome {
    const { values, aliases, rules } = this.#parts;
    if (name !== ":" && (name !== "alias" || args.length > 0)) this.#refuseInOwnProcess(job, name);
    if (name === "exit") return { is: "exit", code: exitCodeOf(args, values.code) };
    if (name.endsWith("alias")) {
      if (rules.refusesOtherForms && job.subshell !== undefined) throw unsupported(`sh -c '${name} …', $(${name} …)`);
      for (const line of changeAliases(name, args, aliases, rules)) this.#router.print(job, "stdout", fromText(line));
    } else changeVariables(name, args, values.scope, rules);
    return { is: "set", code: 0 };
  }

  #program(call: Call): number {
    const { job, name, args, stdin } = call;
    const { rules, files, values, tools, screen } = this.#parts;
    const words = [name, ...args];
    if (name === "cat" || isFilter(name)) this.#refuseSkippedFile(args.at(-1) ?? "");
    const env = (): Variables => this.#environment(call);
    if (!isFilter(name) && !rules.hasStrictPrograms) {
      const { stdout, error } = runOlderProgram(words, env, { stdin, files });
      this.#router.printResult(job, { stdout });
      if (error?.startsWith(name) === true) this.#router.print(job, "stderr", fromText(`${error}\n`));
      return error === null ? 0 : 1;
    }
    const result = isFilter(name)
      ? runFilter(words, { stdin, files }, rules, values.spend)
      : runProgram(words, { stdin, files, env, wallClock: tools.clock().wall });
    if (!(result instanceof Unsupported)) return this.#router.printResult(job, result);
    const isPerl = rules.hasStrictPrograms && /^grep (?:-P|--perl-regexp)$/.test(result.what);
    const refused = isPerl ? new Refused("perl-pattern") : unsupported(result.what);
    if (rules.goesOnAfterRefusal || job.subshell?.is === "substitution") throw refused;
    screen.say(refused.notice);
    return this.#router.printResult(job, { stdout: "", code: 2 });
  }

  #refuseSkippedFile(name: string): void {
    if (this.#parts.values.scope.isRefused(`>${name}`)) throw new Refused("needs-skipped", { name });
  }

  #redirectedInput({ redirections }: SimpleCommand): Bytes | null {
    const { values, files } = this.#parts;
    const from = redirections.findLast((of) => of.to === "stdin");
    if (from?.to !== "stdin") return null;
    if (from.from === "text") return fromText(values.textOf(from.text));
    const name = values.textOf(from.name);
    this.#refuseSkippedFile(name);
    const content = name === "/dev/null" ? "" : files.read(name);
    if (content === null) throw new Refused("no-file", { name });
    return content;
  }

  #script(call: Call): Outcome {
    const { job, name, args, stdin } = call;
    const { rules, screen } = this.#parts;
    if (args.length === 0 && stdin === null) {
      screen.say({ rule: "own-shell", figures: { name } });
      return { is: "done", code: 0 };
    }
    if (rules.refusesOtherForms && (args[0] !== "-c" || args.length < 2))
      throw unsupported(`${name} ${args[0] ?? "without -c"}`);
    const steps: ShellPipeline[] = [];
    for (let left = `${args[args.indexOf("-c") + 1] ?? ""}\n`; left !== "";) {
      const read = readCommand(left, rules);
      if (read.type === "refused") throw new Refused(read.why, { sign: read.sign });
      if (read.type === "open" || (!rules.hasSubshells && job.nested >= NESTED_MAX))
        throw new Refused("sign", { sign: "sh -c" });
      for (const step of read.steps) steps.push(step);
      left = left.slice(read.length);
    }
    return { is: "script", steps, stdin: rules.expandsLikeBash ? stdin : job.piped, env: this.#environment(call) };
  }
}
