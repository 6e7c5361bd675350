import { useEffect, useRef } from "react";
import { type InvariantName, invariantsOf, RULES, type ViolationView } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePauseAt, useView, useRunState } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { PANEL_MESSAGES } from "./messages.ts";
import css from "./rules.module.css";
import { describeViolation } from "../../picture/headline/violation.ts";

const NAMES = Object.keys(RULES) as readonly InvariantName[];

/** Lists the invariants, and whether each holds. */
export default function InvariantsPanel() {
  const language = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const violation = useView((view) => view.violation);
  const config = useRunState(({ spec }) => spec.config);
  const holding = invariantsOf(config).filter((name) => name !== violation?.rule);
  return (
    <section className={css["rules"]} aria-label={messages.invariantsHeading}>
      {violation === null ? null : <Violation key={violation.event} violation={violation} />}
      <ul className={css["invariants"]}>
        {holding.map((name) => (
          <li key={name}>
            <i className={css["dot"]} aria-hidden />
            <span>
              {language.text(`check.${name}`)} <small>{sectionLabel(language, RULES[name])}</small>
            </span>
            <small>{messages.invariantsHolds}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Translates a reference to the Raft paper or thesis. */
function sectionLabel({ lang }: Language, section: string): string {
  const messages = PANEL_MESSAGES[lang];
  return section
    .replace("thesis", messages.invariantsThesis)
    .replace("persistent state", messages.invariantsPersistent)
    .replace(/Figure (\d+)/u, (_, figure: string) => messages.invariantsFigure(figure));
}

function Violation({ violation }: { readonly violation: ViolationView }) {
  const language = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const topology = useView((view) => view.topology);
  const shown = useRef<HTMLDivElement>(null);
  useEffect(() => {
    shown.current?.scrollIntoView({ block: "nearest" });
  }, []);
  const section = NAMES.find((name) => name === violation.rule);
  return (
    <div ref={shown} className={css["violation"]}>
      <p>
        <i className={css["dot"]} data-broken="" aria-hidden />
        <b>{section === undefined ? violation.rule : language.text(`check.${section}`)}</b>{" "}
        <small>{section === undefined ? null : sectionLabel(language, RULES[section])}</small>
        <span className={css["state"]}>{messages.invariantsViolated}</span>
      </p>
      <p>{describeViolation(language, violation, { topology })}</p>
      <ViolationJump violation={violation} />
    </div>
  );
}

function ViolationJump({ violation }: { readonly violation: ViolationView }) {
  const { seconds } = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const origin = useRunState(originOf);
  const pauseAt = usePauseAt();
  return (
    <Button onClick={() => pauseAt(violation.at)}>
      {messages.invariantsJump(violation.event, seconds(violation.at - origin))}
    </Button>
  );
}
