import { mainCommand, SECOND, type SkippedFault } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { originOf } from "../../playback/store/origin.ts";
import { useView, useWorld } from "../../playback/store/use.ts";
import { processName } from "./note-line.tsx";

/** Says which faults of the story will not be injected, and why. */
export function SkippedFaultsNotice({ faults }: { readonly faults: readonly SkippedFault[] }) {
  const language = useLanguage();
  const origin = useWorld(originOf);
  const inLab = useView(({ lab }) => lab !== null);
  const lines = new Set(faults.map((skipped) => lineOf(language, { ...skipped, at: skipped.at - origin }, inLab)));
  return (
    <>
      {language.text("problem.left-out")}
      <ul>
        {Array.from(lines, (line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </>
  );
}

function lineOf({ text, translateText, seconds }: Language, { at, fault, why }: SkippedFault, inLab: boolean): string {
  const { type, process: id = null } = mainCommand(fault.action);
  const process = id === null ? null : processName(id, inLab);
  const command = text(`command.${type}`) + (process === null ? "" : ` (${process})`);
  if (why.rule === "no-trigger" || why.rule === "no-message") return text("problem.left-out.no-cue", { command });
  return text("problem.retold.line", {
    time: seconds(at, at % SECOND === 0 ? 0 : 3),
    command,
    why: translateText("refusal", why.rule === "no-target" ? "no-leader" : why.rule, {
      ...why,
      ...(process !== null && { process }),
    }),
  });
}
