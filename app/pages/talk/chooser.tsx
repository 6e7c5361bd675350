/** What a talk opens on when its address names no story. */
import { COURSE } from "virtual:course";
import { useState } from "react";
import { oneLine } from "../../i18n/messages.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useWords } from "../../views/story/strings.ts";
import { KeyList } from "./key-list.tsx";
import { useTalkWords } from "./messages.ts";
import css from "./speaker.module.css";

export function Chooser({ unknown }: { readonly unknown: readonly string[] }) {
  const [words, said] = [useWords(), useTalkWords()];
  const [chosen, choose] = useState<readonly string[]>([]);
  const toggle = (id: string): void =>
    choose(chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id]);
  return (
    <main className={css["chooser"]}>
      <h1>{said.choose}</h1>
      {unknown.length === 0 ? null : <p role="alert">{said.unknown(unknown.join().slice(0, 60))}</p>}
      <p>{said.chooseHow}</p>
      <div>
        {COURSE.map(({ id, title }) => (
          <label key={id}>
            <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} />
            <b>{chosen.indexOf(id) + 1 || null}</b>
            <span>
              {oneLine(words.of(title))} <small>{id}</small>
            </span>
          </label>
        ))}
      </div>
      <footer>
        <Button
          look="solid"
          disabled={chosen.length === 0}
          onClick={() => location.assign(`#story=${chosen.join()}&lang=${words.lang}`)}
        >
          {said.begin}
        </Button>
        <KeyList />
      </footer>
    </main>
  );
}
