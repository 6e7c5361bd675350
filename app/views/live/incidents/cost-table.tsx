/** The cost of an incident, beside that of its cure. */
import { clientName } from "../../../../engine/index.ts";
import { type Incident, roughTime } from "../../../../engine/api/incidents.ts";
import { localize } from "../../../i18n/messages.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import css from "./incidents.module.css";
import { INCIDENT_MESSAGES } from "./messages.ts";

/** @param costs without the cure and, once that is known, with it */
export function CostTable({ costs }: { readonly costs: readonly Incident[] }) {
  const words = useMessages(INCIDENT_MESSAGES);
  const lang = useLang();
  const stall = ({ stalls, stalledFor }: Incident): string => {
    if (stalls.length === 0) return words.none;
    const time = localize(roughTime(stalledFor), lang);
    return stalls.at(-1)?.to === null ? words.atLeast(time) : time;
  };
  const lockFate = ({ lock }: Incident): string =>
    lock === null ? words.lock.other : words.lock[lock.fault === "down" ? "down" : lock.is](clientName(lock.client));
  const rows: readonly (readonly [string, (cost: Incident) => string | number])[] = [
    [words.rows.stall, stall],
    [words.rows.failed, ({ failed, applied }) => (applied === 0 ? failed : words.applied(failed, applied))],
    [words.rows.slowest, ({ slowestWrite }) => (slowestWrite === 0 ? "–" : localize(roughTime(slowestWrite), lang))],
    [words.rows.leaders, ({ leaderChanges }) => leaderChanges.length],
    ...(costs.some(({ lock }) => lock !== null) ? [[words.rows.lock, lockFate] as const] : []),
  ];
  const sides = words.sides.slice(0, costs.length);
  return (
    <table className={css["costs"]} aria-label={words.cost}>
      {costs.length > 1 && (
        <thead>
          <tr>
            <th scope="col">{words.cost}</th>
            {sides.map((side) => (
              <th key={side} scope="col">
                {side}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map(([name, valueOf]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {costs.map((cost, i) => (
              <td key={sides[i]}>{valueOf(cost)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
