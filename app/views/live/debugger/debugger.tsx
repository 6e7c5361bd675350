/** The lock sandbox's listing. As a debugger, it also has breakpoints, the variables and the Step buttons. */
import { type ReactNode, useEffect, useState } from "react";
import { clientName, type LabClientView } from "../../../../engine/index.ts";
import { LANGUAGES } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { queryParam } from "../../../shared/url/location.ts";
import { listingId } from "../panels/code/listing-reader.ts";
import { languagesFor } from "../panels/code/listings.ts";
import css from "./debugger.module.css";
import { LINE_MESSAGES } from "./line-messages.ts";
import { Listing } from "./listing.tsx";
import { DEBUGGER_MESSAGES } from "./messages.ts";
import { languageOf, linesOf } from "./position.ts";
import { sentenceOf } from "./report.ts";
import { listedClient, useSelectedClient } from "./selection.ts";
import { closeDebugger, followRun, restart, setLanguage, stepBack } from "./session.ts";
import { useSession } from "./session-state.ts";
import { pageOf, StepButtons } from "./step-buttons.tsx";
import { useClients } from "./use-clients.ts";
import { Variables } from "./variables.tsx";

// A link such as `?debug=go` names the language in which the listing opens.
useSession.setState({ language: LANGUAGES.find((language) => language === queryParam("debug")) ?? "pseudo" });

interface Props {
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
  /** A further button under the closed debugger's listing. */
  readonly children?: ReactNode;
}

export function Debugger({ isOpen, onOpen, children }: Props) {
  const words = useMessages(DEBUGGER_MESSAGES);
  const phrases = useMessages(LINE_MESSAGES);
  const player = usePlayer();
  useEffect(() => followRun(player), [player]);
  const clients = useClients() ?? [];
  const selectedId = useSelectedClient();
  const { language: wanted, report } = useSession();
  const [notesChoice, setNotesChoice] = useState<boolean | null>(null);
  const [isExpanded, setExpanded] = useState(false);
  const selected = listedClient(clients, selectedId);
  if (selected === undefined) return null;

  const program = listingId(selected);
  const language = languageOf(program, wanted);
  const languages = languagesFor(program);
  // The notes would push most of the pseudo-code out of view, whereas a full listing scrolls anyway.
  const showsNotes = notesChoice ?? language !== "pseudo";
  const page = pageOf(clients, selected);
  const empty = linesOf(program, language).length === 0 ? <p className={css["empty"]}>{words.noListing}</p> : null;
  const setOpen = (opens: boolean): void => {
    if (opens) player.pause();
    else closeDebugger(player);
    onOpen(opens);
    // The button that was pressed is gone.
    requestAnimationFrame(() => document.querySelector<HTMLElement>("[data-panel=code]")?.focus());
  };
  if (!isOpen)
    return (
      <section className={css["debugger"]} data-panel="code" data-watching="" aria-label={words.debugger} tabIndex={-1}>
        <p className={css["caption"]}>
          <b>{words.languages[language]}</b> {words.letters}
        </p>
        <ProgramButtons clients={clients} shown={program} />
        {empty}
        <Listing clients={clients} selected={selected} language={language} showsNotes={false} isWatching />
        <div className={css["toolbar"]}>
          <button type="button" onClick={() => setOpen(true)}>
            <span aria-hidden>›</span> {words.open}
          </button>
          {children}
        </div>
      </section>
    );
  return (
    <>
      <section
        className={css["debugger"]}
        data-panel="code"
        data-expanded={isExpanded ? "" : undefined}
        aria-label={words.debugger}
        tabIndex={-1}
      >
        <div className={css["toolbar"]}>
          <Select
            bare
            label={words.language}
            value={language}
            options={languages.map((id) => ({ value: id, text: words.languages[id] }))}
            onChange={(id) => setLanguage(player, languages.find((known) => known === id) ?? "pseudo")}
          />
          <button
            type="button"
            className={css["notes"]}
            aria-pressed={showsNotes}
            onClick={() => setNotesChoice(!showsNotes)}
          >
            {words.notes}
          </button>
          <button type="button" aria-label={words.stepBack} onClick={() => void stepBack(player, selected.id)}>
            {words.stepBackShort}
          </button>
          <button type="button" onClick={() => void restart(player)}>
            {words.restart}
          </button>
          <button
            type="button"
            className={css["expand"]}
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? words.fewerLines : words.allLines(linesOf(program, language).length)}
          </button>
          <button
            type="button"
            className={css["close"]}
            aria-label={words.close}
            title={words.close}
            onClick={() => setOpen(false)}
          >
            <Icon name="close" size={14} />
          </button>
        </div>
        {empty}
        <Listing clients={clients} selected={selected} language={language} showsNotes={showsNotes} />
        <output className={css["sentence"]} data-hint={report === null ? "" : undefined}>
          {report === null ? words.hint : sentenceOf(report, words, phrases)}
        </output>
        <Variables clients={page.clients} selected={selected} />
      </section>
      <StepButtons {...page} selected={selected} />
    </>
  );
}

/** Chooses the listing where the clients run different programs. */
function ProgramButtons({ clients, shown }: { readonly clients: readonly LabClientView[]; readonly shown: string }) {
  const words = useMessages(DEBUGGER_MESSAGES);
  const programs = [...new Set(clients.map(listingId))];
  if (programs.length < 2) return null;
  return (
    <div className={css["programs"]}>
      {programs.map((program) => {
        const ids = clients.filter((client) => listingId(client) === program).map(({ id }) => id);
        return (
          <button
            key={program}
            type="button"
            aria-pressed={program === shown}
            onClick={() => useSelectedClient.setState(ids[0] ?? null, true)}
          >
            {words.programOf(ids.map(clientName))}
          </button>
        );
      })}
    </div>
  );
}
