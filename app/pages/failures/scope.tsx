import type { SearchResults } from "../../../engine/api/fault-search.ts";
import { backingSystemOf } from "../../../engine/api/lock-labs.ts";
import { useLang } from "../../i18n/store.ts";
import { secondsText } from "../../views/report/describe.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./page.module.css";
import { type LabSpec, runsOf } from "./search.ts";

/** "What was searched", and what was not. */
export function Scope({ spec, results }: { readonly spec: LabSpec; readonly results: SearchResults }) {
  const lang = useLang();
  const messages = SEARCH_MESSAGES[lang];
  const { plan, pairs = [] } = results;
  const { clients, servers, params, source, system } = spec.config.lab;
  const ttl = source && backingSystemOf(system) === "postgres" ? null : secondsText(params.ttl, lang);
  const runs = [...plan.baselines, ...runsOf(results)].filter(({ status }) => status !== "not-tested");
  const competed = runs.filter(({ atRisk }) => atRisk.includes("overlap")).length;
  const cut = runs.filter((run) => run.cut).length;
  const setups = new Set(
    plan.baselines.flatMap(({ trial: { setup } }) => (setup && setup !== "given" ? messages.setups[setup] : [])),
  );
  const facts = [
    ["runs", messages.runsFact(runs.length, pairs.filter(({ status }) => status !== "not-tested").length)],
    plan.checked.includes("overlap") && (["rivals", messages.rivalsFact(competed, runs.length)] as const),
    ["setup", messages.setupFact(clients.length, servers, ttl, [...setups])],
    ["faults", messages.faultsFact],
    ["notTried", messages.notTriedFact(pairs.length > 0)],
  ] as const;
  return (
    <section className={css["facts"]} aria-label={messages.searched}>
      <h3>{messages.searched}</h3>
      <dl>
        {facts.map(
          (fact) =>
            fact && (
              <div key={fact[0]}>
                <dt>{messages.facts[fact[0]]}</dt>
                <dd>{fact[1]}</dd>
              </div>
            ),
        )}
      </dl>
      {cut > 0 && <p>{messages.cutShort(cut)}</p>}
      <p>{messages.notProof}</p>
    </section>
  );
}
