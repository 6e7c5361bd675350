import { clientName } from "../../../engine/index.ts";
import type { LabPlan } from "../../../engine/lab-stories.ts";
import { useLang } from "../../i18n/store.ts";
import { secondsText } from "./describe.ts";
import { SEARCH_MESSAGES } from "./messages.ts";
import css from "./page.module.css";
import type { Findings } from "./results.ts";
import type { LabSpec } from "./searches.ts";

interface Props {
  readonly spec: LabSpec;
  readonly plan: LabPlan;
  readonly findings: Findings;
  readonly cases: number;
}

/** "What was searched", and what was not. */
export function Scope({ spec, plan, findings: { singles, pairs }, cases }: Props) {
  const lang = useLang();
  const messages = SEARCH_MESSAGES[lang];
  const { clients, servers, fenced } = spec.config.lab;
  const untested = singles.trials.filter(({ status }) => status === "not-tested").length;
  const pairsTried = pairs?.trials.filter(({ status }) => status !== "not-tested").length ?? 0;
  const facts = [
    ["runs", messages.runsFact(singles.trials.length, plan.runs, cases, untested)],
    [
      "faults",
      messages.faultsFact(
        messages.or(plan.victims.map(clientName)),
        messages.or(plan.durations.map((span) => secondsText(span, lang))),
      ),
    ],
    ...(pairs?.plan ? [["pairs", messages.pairsFact(pairsTried, pairs.plan.possibleRuns)] as const] : []),
    ["setup", messages.setupFact(clients.length, servers, spec.seed, fenced)],
    ["notTried", messages.notTriedFact(pairsTried > 0)],
  ] as const;
  return (
    <section className={css["facts"]} aria-label={messages.searched}>
      <h3>{messages.searched}</h3>
      <dl>
        {facts.map(([name, text]) => (
          <div key={name}>
            <dt>{messages.facts[name]}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      <p>{messages.notProof}</p>
    </section>
  );
}
