/** The Code panel: the lock program in a choice of languages, with each client's position. */
import { memo, useMemo, useState } from "react";
import { isDown, type LabClientView, type LabView } from "../../../../engine/index.ts";
import type { ListingLanguage } from "../../../../engine/lab-stories.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { Select } from "../../../shared/ui/select.tsx";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { type CodeLine, CodePane, type Cursor } from "../code/code-pane.tsx";
import { languagesFor, listingOf } from "../code/listings.ts";
import { Badge } from "../lock/badge.tsx";
import css from "./lab.module.css";

export default function CodePanel() {
  const lab = useView((view) => view.lab);
  return lab === null ? null : <Code lab={lab} />;
}

function Code({ lab }: { readonly lab: LabView }) {
  const { text, find } = useLanguage();
  const player = usePlayer();
  const [wanted, setLanguage] = useState<ListingLanguage>("pseudo");
  const [breakpoints, setBreakpoints] = useState<ReadonlySet<string>>(new Set());
  const programs = useMemo(() => [...new Set(lab.clients.map(({ program }) => program))], [lab.clients]);
  const [chosen, setChosen] = useState<string | null>(null);
  const program = programs.find((id) => id === chosen) ?? programs[0] ?? "";
  const languages = languagesFor(program);
  const language = languages.includes(wanted) ? wanted : "pseudo";
  const lines = useMemo(
    (): readonly CodeLine[] =>
      listingOf(program, language).map(({ text: line, steps, differs, notes }) => ({
        text: line.replaceAll("\t", "  "),
        steps,
        differs,
        notes: notes.flatMap((note) => find(`lab.note.${note}`) ?? []),
      })),
    [program, language, find],
  );
  const cursors = lab.clients
    .filter((client) => client.program === program)
    .flatMap(({ id, threads }): Cursor[] =>
      threads.flatMap(({ step, waits }) => (step === null ? [] : [{ client: id, step, waits }])),
    );
  const toggle = (step: string): void => {
    const next = new Set(breakpoints);
    if (!next.delete(step)) next.add(step);
    setBreakpoints(next);
    void player.setBreakpoints([...next]);
  };
  return (
    <>
      <div className={css["bar"]}>
        {programs.length > 1 ? (
          <Select
            bare
            label={text("code.program")}
            value={program}
            options={programs.map((id) => ({ value: id, text: id }))}
            onChange={setChosen}
          />
        ) : null}
        <Select
          bare
          label={text("code.language")}
          value={language}
          options={languages.map((id) => ({ value: id, text: text(`code.language.${id}`) }))}
          onChange={(id) => setLanguage(languages.find((known) => known === id) ?? "pseudo")}
        />
      </div>
      {lines.length === 0 ? (
        <p className={css["quiet"]}>{text("code.none")}</p>
      ) : (
        <CodePane lines={lines} language={language} cursors={cursors} breakpoints={breakpoints} onBreakpoint={toggle} />
      )}
      <ClientVariables />
    </>
  );
}

/** Each client's local variables, with debugger controls. */
function ClientVariables() {
  const { text } = useLanguage();
  const clients = useView((view) => view.lab?.clients ?? null);
  if (clients === null) return null;
  return (
    <ol className={css["knows"]} aria-label={text("lab.knows")}>
      {clients.map((client) => (
        <Variables key={client.id} client={client} />
      ))}
    </ol>
  );
}

const Variables = memo(function Knows({ client }: { readonly client: LabClientView }) {
  const { text } = useLanguage();
  const player = usePlayer();
  const { id, variables, believes, held, liveness, state, error } = client;
  const name = letterOf(id);
  const step = async (): Promise<void> => {
    if (held) await player.dispatch({ type: "step-client", client: id });
    await player.step(`step:${id}`);
  };
  return (
    <li data-believes={believes ? "" : undefined}>
      <Badge id={id} />
      <div>
        <p className={css["line"]}>
          <b>{believes ? text("lab.believes") : text(`lock.state.${state}`)}</b>
          {liveness === "running" ? null : <small>{text(`liveness.${liveness}`)}</small>}
        </p>
        <dl>
          {variables.map(({ name: fact, value }) => (
            <div key={fact}>
              <dt>{fact}</dt>
              <dd>
                <code title={value}>{value}</code>
              </dd>
            </div>
          ))}
        </dl>
        {error === null ? null : <p className={css["danger"]}>{error}</p>}
      </div>
      <div className={css["hands"]}>
        <Button aria-label={text("lab.step.label", { id: name })} onClick={() => void step()}>
          {text("lab.step")}
        </Button>
        <Button
          aria-pressed={held}
          aria-label={text("lab.hold.label", { id: name })}
          onClick={() => void player.dispatch({ type: "hold-back", client: id, on: !held })}
        >
          {text(held ? "lab.let-go" : "lab.hold")}
        </Button>
        <Menu id={id} liveness={liveness} />
      </div>
    </li>
  );
});

function Menu({ id, liveness }: { readonly id: LabClientView["id"]; readonly liveness: LabClientView["liveness"] }) {
  const { text } = useLanguage();
  const player = usePlayer();
  const down = isDown(liveness);
  const paused = liveness === "paused";
  return (
    <>
      {down ? null : (
        <Button
          aria-label={text(paused ? "lab.resume.label" : "lab.pause.label", { id: letterOf(id) })}
          onClick={() => void player.dispatch({ type: paused ? "resume" : "pause", process: id })}
        >
          {text(paused ? "lab.resume" : "lab.pause")}
        </Button>
      )}
      <Button
        aria-label={text(down ? "lab.restart.label" : "lab.crash.label", { id: letterOf(id) })}
        onClick={() => void player.dispatch({ type: down ? "restart" : "crash", process: id })}
      >
        {text(down ? "lab.restart" : "lab.crash")}
      </Button>
    </>
  );
}
