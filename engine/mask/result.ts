/** What the page knows about masking without an engine: which runs need it, and how to word its result. */
import { type Micros, SECOND } from "../base/units.ts";
import type { Branches } from "../run/branches.ts";
import type { RunSpec } from "../run/config.ts";
import type { Recorded } from "../bus/command.ts";

/** Who has brought a secret into the run: a real client, the console or a user's program. */
export type SecretSource = "clients" | "console" | "program";

export type MaskProblem =
  /** The masked run departs from the real one at this time, after this line of the console, as it is with its masks. */
  | { readonly why: "differs"; readonly at: Micros; readonly line?: string }
  /** etcdctl took a password that the console had computed, so there is no typed text to replace. */
  | { readonly why: "not-typed" };

export type Prepared<Run> =
  /** If `masked` is empty, `run` is the very object that was given. */
  | { readonly ok: true; readonly run: Run; readonly masked: readonly SecretSource[] }
  | { readonly ok: false; readonly problem: MaskProblem };

/** Input without any of these cannot make etcdctl take a password, and has none of the places that `places.ts` finds. */
const LOGIN = /use?r|pas[sw]|pwd|jwt|auth|login|[-‐-―−－]u\b|:\/\//i;
/** A line such as `put user alice` has only a key and a value. */
const PLAIN_LINE = /^(?:etcdctl )?(?:put|get|del|watch)(?: [\w/.][\w/.-]*)*$/;

export function mentionsLogin(commands: readonly Recorded[]): boolean {
  const texts = commands.map(({ command }) => {
    if (command.type !== "console") return "";
    const { input } = command;
    return input.do === "run"
      ? `${input.args.join(" ")}\n`
      : input.do === "type"
        ? input.text
        : "text" in input
          ? `${input.text}\n`
          : "";
  });
  return texts
    .join("")
    .split("\n")
    .some((line) => LOGIN.test(line) && !PLAIN_LINE.test(line));
}

/** A run that is false here has no secrets. `prepareRun` decides for the others. */
export function mayHaveSecrets(
  run: Branches & { readonly spec: RunSpec; readonly commands: readonly Recorded[] },
): boolean {
  return (
    run.spec.config.lab?.source !== undefined ||
    [run, ...(run.futures ?? [])].some(
      ({ commands }) => commands.some(({ command }) => command.type === "outside") || mentionsLogin(commands),
    )
  );
}

/** One sentence, in English and in Chinese. */
export function maskProblemText(problem: MaskProblem): readonly [en: string, zh: string] {
  if (problem.why === "not-typed")
    return [
      "A password of this run was computed in the console, so it cannot be masked.",
      "这次运行的一个密码是在控制台里算出来的，无法遮盖。",
    ];
  const [time, { line }] = [(problem.at / SECOND).toFixed(3), problem];
  return [
    `With its secrets masked, this run would go differently at ${time} s${line ? `, after “${line}”` : ""}, because a command depends on a secret’s own text.`,
    `遮盖之后，这次运行会在 ${time} 秒${line ? `（“${line}”之后）` : ""}变得不同，因为有一条命令取决于被遮盖的内容本身。`,
  ];
}
