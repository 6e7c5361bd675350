/** The form that sets up a lock run: its clients, servers and timings. An invalid value is rejected with its range. */
import { type FormEvent, Fragment, useMemo, useState } from "react";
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
  labRunConfig,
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
} from "../../../../engine/lab-stories.ts";
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Check, Range } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { FaultForm } from "./fault-form.tsx";
import { DurationField, Field, formatField, inSeconds, OptionFields, optionName, optionValue } from "./fields.tsx";
import css from "./lab.module.css";
import { variantName } from "./names.ts";

export default function SetupPanel() {
  const spec = useRunState((state) => state.spec);
  // The key resets the form for each new run.
  return spec.config.lab === undefined ? null : (
    <>
      <Form key={JSON.stringify(spec)} lab={spec.config.lab} seed={spec.seed} />
      <FaultForm lab={spec.config.lab} />
    </>
  );
}

function Form({ lab: present, seed }: { readonly lab: LabConfig; readonly seed: number }) {
  const language = useLanguage();
  const { text } = language;
  const player = usePlayer();
  const [lab, setLab] = useState(present);
  const bad = useMemo(() => checkLab(lab), [lab]);
  const start = (event: FormEvent): void => {
    event.preventDefault();
    if (bad !== null) return;
    player.setSpeed(1);
    void player.restart({ seed, config: labRunConfig(lab) }).then((stands) => (stands ? player.play() : undefined));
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
      <Check
        label={text("lab.fence")}
        what={text("lab.fence.what")}
        checked={lab.fenced}
        onChange={(fenced) => setLab({ ...lab, fenced })}
      />
      <ClientForm lab={lab} onChange={setLab} />
      <Exceptions lab={lab} onChange={setLab} />
      {bad === null ? null : (
        <p className={css["danger"]} role="alert">
          {problemOf(language, bad)}
        </p>
      )}
      <div>
        <Button type="submit" look="solid" disabled={bad !== null}>
          {text("lab.start")}
        </Button>
      </div>
    </form>
  );
}

interface Props {
  readonly lab: LabConfig;
  readonly onChange: (lab: LabConfig) => void;
}

function ClientCount({ lab, onChange }: Props) {
  const language = useLanguage();
  const count = lab.clients.length;
  return (
    <Range
      label={language.text("lab.clients")}
      value={count}
      min={1}
      max={LAB_CLIENTS_MAX}
      step={1}
      valueText={String(count)}
      onChange={(clients) => onChange(withClients(lab, clients))}
    />
  );
}

function Servers({ lab, onChange }: Props) {
  const { text } = useLanguage();
  const { name, releases, switches } = SYSTEM_INFO[backingSystemOf(lab.system)];
  const setUp = (part: LabConfig["setup"]): void => onChange({ ...lab, setup: { ...lab.setup, ...part } });
  return (
    <>
      <Range
        label={text("lab.servers")}
        value={lab.servers}
        min={1}
        max={LAB_SERVERS_MAX}
        step={1}
        valueText={String(lab.servers)}
        onChange={(servers) => onChange(withServers(lab, servers))}
      />
      <Select
        label={text("lab.release")}
        value={releaseOf(lab)}
        options={releases.map((value) => ({ value, text: `${name} ${value}` }))}
        onChange={(release) => setUp({ release })}
      />
      {switches.map((one) => (
        <Check
          key={one}
          label={text(`lab.${one}`)}
          what={text(`lab.${one}.what`)}
          checked={lab.setup?.[one] ?? false}
          onChange={(on) => setUp({ [one]: on })}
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
function ParamFields({ lab, onChange }: Props) {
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

function problemOf({ text }: Language, bad: LabProblem): string {
  // These need no translation, because neither the form nor a valid link can cause them.
  if ("option" in bad || "path" in bad) return labProblem(bad);
  if ("program" in bad) return text("lab.no-program", { program: bad.program });
  if ("release" in bad) return text("lab.no-release", { release: bad.release });
  const { field, given, min, max, unit } = bad;
  return text("lab.out-of-range", {
    field,
    given: formatValue(given, unit),
    min: formatValue(min, unit),
    max: formatValue(max, unit),
  });
}

const OWN = ["work", "limit", "twice"] as const;

interface ClientFormProps {
  readonly lab: LabConfig;
  readonly onChange: (lab: LabConfig) => void;
}

/** One lock client's overrides: its start time, work time, wait limit and whether it locks twice. */
function ClientForm({ lab, onChange }: ClientFormProps) {
  const language = useLanguage();
  const { text } = language;
  const [chosen, setChosen] = useState(0);
  const at = Math.min(chosen, lab.clients.length - 1);
  const client = lab.clients[at] as LabClientSpec;
  const name = letterOf(`c${at + 1}`);
  const change = (part: Partial<LabClientSpec>): void =>
    onChange({ ...lab, clients: lab.clients.with(at, { ...client, ...part }) });
  const heeded = fieldsOf({ ...lab, clients: [client] });
  return (
    <fieldset className={css["one"]}>
      <legend>{text("lab.one")}</legend>
      <Select
        label={text("lab.one.which")}
        value={String(at)}
        options={lab.clients.map((_, i) => ({ value: String(i), text: letterOf(`c${i + 1}`) }))}
        onChange={(value) => setChosen(Number(value))}
      />
      <DurationField
        label={text("lab.one.starts", { id: name })}
        value={client.startAt}
        onChange={(startAt) => change({ startAt: startAt ?? 0 })}
      />
      {OWN.filter((field) => heeded.includes(field)).map((field) => (
        <Field
          key={field}
          field={field}
          label={text(`lab.one.${field}`, { id: name })}
          params={{ ...lab.params, ...client.params }}
          onChange={(part) => change({ params: { ...client.params, ...part } })}
        />
      ))}
    </fieldset>
  );
}

interface ExceptionsProps {
  readonly lab: LabConfig;
  readonly onChange: (lab: LabConfig) => void;
}

/** Lists the lock run's overrides that the main form does not show, each with a button to remove it. */
function Exceptions({ lab, onChange }: ExceptionsProps) {
  const language = useLanguage();
  const { text } = language;
  const exceptions = overridesOf(lab);
  if (exceptions.length === 0) return null;
  return (
    <fieldset className={css["one"]}>
      <legend>{text("lab.exceptions")}</legend>
      {exceptions.map((one) => {
        const what = sentenceOf(language, lab, one);
        return (
          <p key={what} className={css["exception"]}>
            {what}
            <Button aria-label={text("lab.exception.drop.label", { what })} onClick={() => onChange(without(lab, one))}>
              {text("lab.exception.drop")}
            </Button>
          </p>
        );
      })}
    </fieldset>
  );
}

function sentenceOf(language: Language, lab: LabConfig, one: LabOverride): string {
  const { text, list } = language;
  const who =
    one.clients.length === 0 ? text("lab.exception.all") : list(one.clients.map((i) => letterOf(`c${i + 1}`)));
  if (one.name === "options") {
    const own = Object.entries(one.value as OptionValues);
    const values = own.map(([name, value]) => optionValue(language, name, optionsOf(lab)[name], value));
    return text("lab.exception", {
      who,
      name: list(own.map(([name]) => optionName(language, name))),
      value: list(values),
    });
  }
  return text("lab.exception", { who, name: text(`lab.field.${one.name}`), value: valueOf(language, one) });
}

function valueOf(language: Language, { name, value }: LabOverride): string {
  const { text, list } = language;
  if (name === "server") return `n${Number(value) + 1}`;
  if (name === "program") {
    const program = DECLARED.find(({ id }) => id === value);
    return program === undefined ? text("lab.by-hand") : variantName(language, program.lock.id, program.variant);
  }
  if (typeof value === "string") return value;
  if (typeof value === "boolean") return text(value ? "lab.yes" : "lab.no");
  if (typeof value === "number" || value === null) return formatField(language, name, value);
  const writes = value as readonly number[];
  return writes.length === 0 ? text("lab.never") : list(writes.map((at) => inSeconds(language, at)));
}
