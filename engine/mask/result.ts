/** What the page knows about masking without an engine: which runs need it, and what comes of it. */
import type { Micros } from "../base/units.ts";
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
