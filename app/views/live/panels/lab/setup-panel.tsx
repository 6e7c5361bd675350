/** The form that sets up a lock run: its clients, servers and timings. An invalid value is rejected with its range. */
import { type FormEvent, Fragment, useMemo, useState } from "react";
import { clientName } from "../../../../../engine/index.ts";
import {
  backingSystemOf,
  checkLab,
  DECLARED,
  fieldsOf,
  formatValue,
  LAB_CLIENTS_MAX,
  LAB_SERVERS_MAX,
  type LabClientSpec,
  type LabConfig,
  type LabOverride,
  type LabProblem,
  labProblem,
  optionsOf,
  type OptionValues,
  overridesOf,
  releaseOf,
  serverOptionsOf,
  SYSTEM_INFO,
  withClients,
  withOptions,
  without,
  withParams,
  withServers,
} from "../../../../../engine/api/lock-labs.ts";
import type { Language } from "../../../../i18n/language.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage, useText } from "../../../../i18n/use-text.ts";
import { startLab } from "../../../../playback/live/start-lab.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Check, Range } from "../../../../shared/ui/field.tsx";
import { Select } from "../../../../shared/ui/select.tsx";
import { ClusterSetting } from "../../describe/setting.tsx";
import { FaultForm } from "./fault-form.tsx";
import { DurationField, Field, formatField, inSeconds, OptionFields, optionName, optionValue } from "./fields.tsx";
import { LAB_MESSAGES } from "./messages.ts";
import { type LabFieldsProps, ResourceFields } from "./resource-fields.tsx";
import css from "./lab.module.css";
import { variantName } from "./names.ts";

export default function SetupPanel() {
  const spec = useRunState((state) => state.spec);
  // The key resets the form for each new run.
  return spec.config.lab === undefined ? null : (
    <>
      <Form key={JSON.stringify(spec)} lab={spec.config.lab} />
      <FaultForm lab={spec.config.lab} />
    </>
  );
}

function Form({ lab: initial }: { readonly lab: LabConfig }) {
  const language = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const player = usePlayer();
  const [lab, setLab] = useState(initial);
  const problem = useMemo(() => checkLab(lab), [lab]);
  const start = (event: FormEvent): void => {
    event.preventDefault();
    if (problem === null) void startLab(player, lab);
  };
  return (
    <form className={css["setup"]} onSubmit={start}>
      <ClientCount lab={lab} onChange={setLab} />
      <Servers lab={lab} onChange={setLab} />
      <ParamFields lab={lab} onChange={setLab} />
      <OptionFields
        options={optionsOf(lab)}
        values={lab.params.options}
        onChange={(part) => setLab(withOptions(lab, part))}
      />
      <ResourceFields lab={lab} onChange={setLab} />
      <ClientForm lab={lab} onChange={setLab} />
      <Overrides lab={lab} onChange={setLab} />
      {problem === null ? null : (
        <p className={css["danger"]} role="alert">
          {describeProblem(language, problem)}
        </p>
      )}
      <div>
        <Button type="submit" look="solid" disabled={problem !== null}>
          {messages.start}
        </Button>
      </div>
    </form>
  );
}

function ClientCount({ lab, onChange }: LabFieldsProps) {
  const messages = useMessages(LAB_MESSAGES);
  const count = lab.clients.length;
  return (
    <Range
      label={messages.clients}
      value={count}
      min={1}
      max={LAB_CLIENTS_MAX}
      step={1}
      valueText={String(count)}
      onChange={(clients) => onChange(withClients(lab, clients))}
    />
  );
}

function Servers({ lab, onChange }: LabFieldsProps) {
  const { text } = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const { name, releases, switches } = SYSTEM_INFO[backingSystemOf(lab.system)];
  const setUp = (part: LabConfig["setup"]): void => onChange({ ...lab, setup: { ...lab.setup, ...part } });
  return (
    <>
      {lab.setup?.topology === undefined && (
        <Range
          label={messages.servers}
          value={lab.servers}
          min={1}
          max={LAB_SERVERS_MAX}
          step={1}
          valueText={String(lab.servers)}
          onChange={(servers) => onChange(withServers(lab, servers))}
        />
      )}
      <ClusterSetting />
      <Select
        label={messages.release}
        value={releaseOf(lab)}
        options={releases.map((value) => ({ value, text: `${name} ${value}` }))}
        onChange={(release) => setUp({ release })}
      />
      {switches.map((setting) => (
        <Check
          key={setting}
          label={text(`lab.${setting}`)}
          what={text(`lab.${setting}.what`)}
          checked={lab.setup?.[setting] ?? false}
          onChange={(on) => setUp({ [setting]: on })}
        />
      ))}
      <OptionFields
        options={serverOptionsOf(lab)}
        values={lab.setup?.options}
        onChange={(part) => setUp({ options: { ...lab.setup?.options, ...part } })}
      />
    </>
  );
}

/** The parameters that the chosen programs use, each with its system's note. */
function ParamFields({ lab, onChange }: LabFieldsProps) {
  const { find } = useLanguage();
  return fieldsOf(lab).map((field) => {
    const note = find(`lab.field.${field}.${backingSystemOf(lab.system)}`);
    return (
      <Fragment key={field}>
        <Field field={field} params={lab.params} onChange={(part) => onChange(withParams(lab, part))} />
        {note === null ? null : <p className={css["quiet"]}>{note}</p>}
      </Fragment>
    );
  });
}

function describeProblem({ lang }: Language, problem: LabProblem): string {
  const messages = LAB_MESSAGES[lang];
  // These need no translation, because neither the form nor a valid link can cause them.
  if ("option" in problem || "path" in problem) return labProblem(problem);
  if ("program" in problem) return messages.noProgram(problem.program);
  if ("release" in problem) return messages.noRelease(problem.release);
  const { field, given, min, max, unit } = problem;
  return messages.outOfRange(field, formatValue(given, unit), formatValue(min, unit), formatValue(max, unit));
}

const CLIENT_FIELDS = ["work", "limit", "twice"] as const;

/** One lock client's overrides: its start time, work time, wait limit and whether it locks twice. */
function ClientForm({ lab, onChange }: LabFieldsProps) {
  const text = useText();
  const messages = useMessages(LAB_MESSAGES);
  const [chosen, setChosen] = useState(0);
  const at = Math.min(chosen, lab.clients.length - 1);
  const client = lab.clients[at] as LabClientSpec;
  const name = clientName(`c${at + 1}`);
  const change = (part: Partial<LabClientSpec>): void =>
    onChange({ ...lab, clients: lab.clients.with(at, { ...client, ...part }) });
  const usedFields = fieldsOf({ ...lab, clients: [client] });
  return (
    <fieldset className={css["group"]}>
      <legend>{messages.client}</legend>
      <Select
        label={messages.clientWhich}
        value={String(at)}
        options={lab.clients.map((_, i) => ({ value: String(i), text: clientName(`c${i + 1}`) }))}
        onChange={(value) => setChosen(Number(value))}
      />
      <DurationField
        label={messages.clientStarts(name)}
        value={client.startAt}
        onChange={(startAt) => change({ startAt: startAt ?? 0 })}
      />
      {CLIENT_FIELDS.filter((field) => usedFields.includes(field)).map((field) => (
        <Field
          key={field}
          field={field}
          label={text(`lab.client.${field}`, { id: name })}
          params={{ ...lab.params, ...client.params }}
          onChange={(part) => change({ params: { ...client.params, ...part } })}
        />
      ))}
    </fieldset>
  );
}

/** Lists the lock run's overrides that the main form does not show, each with a button to remove it. */
function Overrides({ lab, onChange }: LabFieldsProps) {
  const language = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const overrides = overridesOf(lab);
  if (overrides.length === 0) return null;
  return (
    <fieldset className={css["group"]}>
      <legend>{messages.overrides}</legend>
      {overrides.map((override) => {
        const what = describeOverride(language, lab, override);
        return (
          <p key={what} className={css["override"]}>
            {what}
            <Button aria-label={messages.overrideRemoveLabel(what)} onClick={() => onChange(without(lab, override))}>
              {messages.overrideRemove}
            </Button>
          </p>
        );
      })}
    </fieldset>
  );
}

function describeOverride(language: Language, lab: LabConfig, override: LabOverride): string {
  const messages = LAB_MESSAGES[language.lang];
  const { text, list } = language;
  const who =
    override.clients.length === 0 ? messages.overrideAll : list(override.clients.map((i) => clientName(`c${i + 1}`)));
  if (override.name === "options") {
    const options = Object.entries(override.value as OptionValues);
    const values = options.map(([name, value]) => optionValue(language, name, optionsOf(lab)[name], value));
    return messages.override(who, list(options.map(([name]) => optionName(language, name))), list(values));
  }
  return messages.override(who, text(`lab.field.${override.name}`), formatOverride(language, override));
}

function formatOverride(language: Language, { name, value }: LabOverride): string {
  const messages = LAB_MESSAGES[language.lang];
  if (name === "server") return `n${Number(value) + 1}`;
  if (name === "program") {
    const program = DECLARED.find(({ id }) => id === value);
    return program === undefined ? messages.byHand : variantName(language, program.lock.id, program.variant);
  }
  if (typeof value === "string") return value;
  if (typeof value === "boolean") return value ? messages.yes : messages.no;
  if (typeof value === "number" || value === null) return formatField(language, name, value);
  const writes = value as readonly number[];
  return writes.length === 0 ? messages.never : language.list(writes.map((at) => inSeconds(language, at)));
}
