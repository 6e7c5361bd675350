import type { LeftOut } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { originOf } from "../../playback/store/origin.ts";
import { useWorld } from "../../playback/store/use.ts";
import css from "./retold-words.module.css";

interface Props {
  readonly by: "older" | "newer";
  readonly leftOut: readonly LeftOut[];
}

/** Warns that a link from another engine version may end differently, and lists the commands that were skipped. */
export function ReinterpretedNotice({ by, leftOut }: Props) {
  const language = useLanguage();
  const origin = useWorld(originOf);
  return (
    <>
      {language.text(`problem.retold.${by}`)}
      {leftOut.length === 0 ? null : (
        <details className={css["leftOut"]}>
          <summary>{language.text("problem.retold.left-out", { count: leftOut.length })}</summary>
          {leftOut.map((told) => lineOf(language, { ...told, at: told.at - origin })).join("\n")}
        </details>
      )}
    </>
  );
}

function lineOf({ text, translateText, seconds }: Language, { at, command, mark, why }: LeftOut): string {
  const title = text(`command.${command.type}`);
  return text("problem.retold.line", {
    time: seconds(at),
    command: mark === undefined ? title : `${title} (${mark.kind}, ${mark.from} → ${mark.to})`,
    why: why === null ? text("problem.retold.not-found") : translateText("refusal", why.rule, { ...why }),
  });
}
