/** The variables of the clients, side by side. */
import { clientName, type LabClientView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { variablesOf } from "./client-variables.ts";
import css from "./debugger.module.css";
import { DEBUGGER_MESSAGES } from "./messages.ts";

const ID_LENGTH = 9;

/** Keys and ids differ at their ends, so they lose their beginning. The style sheet cuts other values at the end. */
function shorten(value: string): string {
  return value.length > ID_LENGTH && /^[^\s,\d]*\d[^\s,]*$/u.test(value) ? `…${value.slice(1 - ID_LENGTH)}` : value;
}

interface Props {
  readonly clients: readonly LabClientView[];
  readonly selected: LabClientView;
}

export function Variables({ clients, selected }: Props) {
  const words = useMessages(DEBUGGER_MESSAGES);
  const names = [...new Set(clients.flatMap(variablesOf).map(({ name }) => name))];
  const mark = (client: LabClientView) => (client === selected ? "" : undefined);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard scrolling needs the focus
    <section className={css["variables"]} aria-label={words.variables} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col" style={{ "--longest": Math.max(9, ...names.map(({ length }) => length)) }}>
              {words.variables}
            </th>
            {clients.map((client) => (
              <th key={client.id} scope="col" data-selected={mark(client)}>
                <span>{clientName(client.id)}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {names.map((name) => (
            <tr key={name} data-unset={variablesOf(selected).some((one) => one.name === name) ? undefined : ""}>
              <th scope="row" title={name}>
                {name}
              </th>
              {clients.map((client) => {
                const value = variablesOf(client).find((variable) => variable.name === name)?.value;
                return (
                  <td key={client.id} title={value} data-selected={mark(client)}>
                    {value === undefined ? "–" : shorten(value)}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
