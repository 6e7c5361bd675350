/** The form that sets up a lock run: the lock, clients and timings. An invalid value is rejected with its range. */
import { type FormEvent, Fragment, useMemo, useState } from "react";
import {
  checkLab,
  DECLARED,
  familyOf,
  fieldsOf,
  figure,
  LAB_CLIENTS_MAX,
  LAB_SERVERS_MAX,
  type LabConfig,
  type LabProblem,
  labProblem,
  labRunConfig,
  optionsOf,
  serverOptionsOf,
  releaseOf,
  SERVERS_OF,
  withClients,
  withOptions,
  withParams,
  withProgram,
  withServers,
} from "../../../../engine/lab-stories.ts";
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { specOf } from "../../../playback/store/selectors.ts";
import { useWorld } from "../../../playback/store/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Check, Range } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { ClientForm } from "./client-form.tsx";
import { FaultForm } from "./disturb.tsx";
import { Exceptions } from "./exceptions.tsx";
import { Field } from "./fields.tsx";
import css from "./lab.module.css";
import { programName } from "./names.ts";
import { OptionFields } from "./options.tsx";

export default function SetupPanel() {
  const spec = useWorld(specOf);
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
      <Programs lab={lab} onChange={setLab} />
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
        <p className={css["harm"]} role="alert">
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

function Programs({ lab, onChange }: Props) {
  const language = useLanguage();
  const options = DECLARED.map(({ lock, variant }) => ({
    value: `${lock.id}/${variant}`,
    text: programName(language, lock.id, variant),
  }));
  const choose = (chosen: string): void => {
    const program = DECLARED[options.findIndex(({ value }) => value === chosen)];
    if (program !== undefined) onChange(withProgram(lab, program));
  };
  const count = lab.clients.length;
  return (
    <>
      <Select
        label={language.text("lab.lock")}
        value={`${lab.system}/${lab.variant}`}
        options={options}
        onChange={choose}
      />
      <Range
        label={language.text("lab.clients")}
        value={count}
        min={1}
        max={LAB_CLIENTS_MAX}
        step={1}
        valueText={String(count)}
        onChange={(clients) => onChange(withClients(lab, clients))}
      />
    </>
  );
}

function Servers({ lab, onChange }: Props) {
  const { text } = useLanguage();
  const { name, releases, switches } = SERVERS_OF[familyOf(lab.system)];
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
    const note = find(`lab.field.${field}.${familyOf(lab.system)}`);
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
    given: figure(given, unit),
    min: figure(min, unit),
    max: figure(max, unit),
  });
}
