/** Above a module's editor: the choice of file, the driver's guesses, and the buttons that settle them. */
import { confirmed, type Files, isDraft, joinSource, splitSource } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { Guesses } from "../../failures/guesses.tsx";
import css from "./code.module.css";
import { CODE_MESSAGES } from "./messages.ts";
import type { Program } from "./use-program.ts";

const FILES = ["module", "driver"] as const;

interface Props {
  readonly program: Program;
  readonly shown: keyof Files | "both";
  /** The files that have a mistake or an error. */
  readonly noted: readonly (keyof Files)[];
  readonly onShow: (file: keyof Files) => void;
}

export function FileName({ file, noted }: Pick<Props, "noted"> & { readonly file: keyof Files }) {
  const messages = useMessages(CODE_MESSAGES);
  return (
    <span className={css["fileName"]}>
      {messages.files[file]}{" "}
      {noted.includes(file) && (
        <span role="img" aria-label={messages.hasNote}>
          ✕
        </span>
      )}
    </span>
  );
}

export function DriverBar({ program: { text, outcome, edit }, shown, noted, onShow }: Props) {
  const messages = useMessages(CODE_MESSAGES);
  const { module, driver } = splitSource(text);
  if (driver === undefined) return null;
  const isDrafted = isDraft(driver);
  const confirm = (): void => edit(joinSource({ module, driver: confirmed(driver) }), false);
  // This begins another saved draft, so the edited driver stays in the menu.
  const draftAgain = (): void => edit(module, true);
  return (
    <section className={css["driver"]} aria-label={messages.files.driver} data-shown={shown}>
      <header>
        {shown !== "both" &&
          FILES.map((file) => (
            <button key={file} type="button" aria-pressed={file === shown} onClick={() => onShow(file)}>
              <FileName {...{ file, noted }} />
            </button>
          ))}
        <button
          type="button"
          className={css["link"]}
          title={isDrafted ? messages.confirmGuessesAbout : messages.draftAgainAbout}
          onClick={isDrafted ? confirm : draftAgain}
        >
          {isDrafted ? messages.confirmGuesses : messages.draftAgain}
        </button>
      </header>
      {isDrafted && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a long list scrolls
        <div tabIndex={0}>
          {outcome && "untested" in outcome && <p data-problem>{outcome.untested}</p>}
          <Guesses driver={driver} />
        </div>
      )}
    </section>
  );
}
