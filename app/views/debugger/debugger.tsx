/** The lock sandbox's debugger: the listing, the variables and the Step buttons, as items of the left column. */
import { useEffect, useState } from "react";
import { useMessages } from "../../i18n/store.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { Select } from "../../shared/ui/select.tsx";
import { languagesFor, listingId } from "../panels/code/listings.ts";
import css from "./debugger.module.css";
import { LINE_MESSAGES } from "./line-messages.ts";
import { Listing } from "./listing.tsx";
import { DEBUGGER_MESSAGES } from "./messages.ts";
import { languageOf, linesOf } from "./position.ts";
import { sentenceOf } from "./report.ts";
import { useSelectedClient } from "./selection.ts";
import { followRun, restart, setLanguage, stepBack, useSession } from "./session.ts";
import { CLIENTS_SHOWN, StepButtons } from "./step-buttons.tsx";
import { useClients } from "./use-clients.ts";
import { Variables } from "./variables.tsx";

export function Debugger() {
  const words = useMessages(DEBUGGER_MESSAGES);
  const phrases = useMessages(LINE_MESSAGES);
  const player = usePlayer();
  useEffect(() => followRun(player), [player]);
  const clients = useClients() ?? [];
  const selectedId = useSelectedClient();
  const { language: wanted, report } = useSession();
  const [notesChoice, setNotesChoice] = useState<boolean | null>(null);
  const [isExpanded, setExpanded] = useState(false);
  // Until the user chooses, the listing follows the holder, unless that would replace the Step buttons.
  const holder = clients.length > CLIENTS_SHOWN ? undefined : clients.find(({ believes }) => believes);
  const selected = clients.find(({ id }) => id === selectedId) ?? holder ?? clients[0];
  if (selected === undefined) return null;

  const program = listingId(selected);
  const language = languageOf(program, wanted);
  const languages = languagesFor(program);
  // The notes would push most of the pseudo-code out of view, whereas a full listing scrolls anyway.
  const showsNotes = notesChoice ?? language !== "pseudo";
  const page = clients.indexOf(selected) - (clients.indexOf(selected) % CLIENTS_SHOWN);
  const first = Math.max(0, Math.min(page, clients.length - CLIENTS_SHOWN));
  const shown = clients.slice(first, first + CLIENTS_SHOWN);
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
        </div>
        {linesOf(program, language).length === 0 ? <p className={css["empty"]}>{words.noListing}</p> : null}
        <Listing clients={clients} selected={selected} language={language} showsNotes={showsNotes} />
        <output className={css["sentence"]} data-hint={report === null ? "" : undefined}>
          {report === null ? words.hint : sentenceOf(report, words, phrases)}
        </output>
        <Variables clients={shown} selected={selected} />
      </section>
      <StepButtons
        clients={shown}
        selected={selected}
        earlier={clients[first - 1]}
        later={clients[first + CLIENTS_SHOWN]}
      />
    </>
  );
}
