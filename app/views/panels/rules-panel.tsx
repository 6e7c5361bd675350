import { useEffect, useRef } from "react";
import { invariantsOf, type RuleName, RULES, type ViolationView } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { violation as violationOf } from "../../playback/store/selectors.ts";
import { useView, useWorld } from "../../playback/store/use.ts";
import { describeViolation } from "./violation.ts";
import { ViolationJump } from "./violation-jump.tsx";
import css from "./rules.module.css";

const NAMES = Object.keys(RULES) as readonly RuleName[];

/** Lists the invariants, and whether each holds. */
export default function RulesPanel() {
  const language = useLanguage();
  const { text } = language;
  const violation = useView(violationOf);
  const config = useWorld(({ spec }) => spec.config);
  const kept = invariantsOf(config).filter((name) => name !== violation?.rule);
  return (
    <section className={css["rules"]} aria-label={text("rules.heading")}>
      {violation === null ? null : <Broken key={violation.event} violation={violation} />}
      <ul className={css["lights"]}>
        {kept.map((name) => (
          <li key={name}>
            <i className={css["dot"]} aria-hidden />
            <span>
              {text(`check.${name}`)} <small>{sectionLabel(language, RULES[name])}</small>
            </span>
            <small>{text("rules.holds")}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Translates the words in the engine's source references. */
function sectionLabel({ text }: Language, section: string): string {
  return section
    .replace("thesis", text("rules.thesis"))
    .replace("persistent state", text("rules.persistent"))
    .replace(/Figure (\d+)/u, (_, figure: string) => text("rules.figure", { figure }));
}

function Broken({ violation }: { readonly violation: ViolationView }) {
  const language = useLanguage();
  const { text } = language;
  const shown = useRef<HTMLDivElement>(null);
  // Scroll the violation into view.
  useEffect(() => {
    shown.current?.scrollIntoView({ block: "nearest" });
  }, []);
  const section = NAMES.find((name) => name === violation.rule);
  return (
    <div ref={shown} className={css["broken"]} role="status">
      <p>
        <i className={css["dot"]} data-broken="" aria-hidden />
        <b>{section === undefined ? violation.rule : text(`check.${section}`)}</b>{" "}
        <small>{section === undefined ? null : sectionLabel(language, RULES[section])}</small>
        <span className={css["state"]}>{text("rules.is-broken")}</span>
      </p>
      <p>{describeViolation(language, violation)}</p>
      <ViolationJump violation={violation} />
    </div>
  );
}
