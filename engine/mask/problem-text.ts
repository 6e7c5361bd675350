import { SECOND } from "../base/units.ts";
import type { MaskProblem } from "./result.ts";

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
