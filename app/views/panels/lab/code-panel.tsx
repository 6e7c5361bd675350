/** The Code panel: the lock program in a choice of languages, with each client's position. */
import { useMemo, useState } from "react";
import type { LabView } from "../../../../engine/index.ts";
import type { ListingLanguage } from "../../../../engine/lab-stories.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { useView } from "../../../playback/store/use.ts";
import { Select } from "../../../shared/ui/select.tsx";
import { CodePane, type CodeLine, type Cursor } from "../code/code-pane.tsx";
import { languagesFor, listingOf } from "../code/listings.ts";
import { ClientVariables } from "./clients-panel.tsx";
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
      threads.flatMap(({ name, step, waits }) => (step === null ? [] : [{ client: id, thread: name, step, waits }])),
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
