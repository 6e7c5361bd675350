/** The part of Share that makes files. */
import { type ReactNode, useRef, useState } from "react";
import { MS, present, RUN_FILE_ENDING, SECOND } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { stillOf } from "../export/canvas.ts";
import { SECONDS_MAX } from "../export/scenery.ts";
import { snapshotOf } from "../export/snapshot.ts";
import { useShownTheme } from "../export/use-shown-theme.ts";
import { encodeFile } from "../../shared/link/run-file.ts";
import { Button } from "../../shared/ui/button.tsx";
import { TextField } from "../../shared/ui/field.tsx";
import { movingOf, type Stretch } from "./animation.ts";
import css from "./save.module.css";
import type { Source } from "./source.ts";
import { type Make, useJob } from "./use-job.ts";
import { WORDS, type Words } from "./messages.ts";

const STILLS = ["svg", "png"] as const;

export function Save({ source }: { readonly source: Source }) {
  const looks = { lang: useLanguage().lang, theme: useShownTheme() };
  const words = WORDS[looks.lang];
  const { said, part, stop, save } = useJob(words);
  const button = (label: string, ending: string, make: Make) => (
    <Button key={label} onClick={() => void save(source.name + ending, make)}>
      {label}
    </Button>
  );
  const runFile = async (): Promise<Blob> => {
    const file = encodeFile(await source.run());
    if (!file.ok) throw new Error(words.tooLong);
    return file.value;
  };
  const trace = async (format: "jsonl" | "shiviz"): Promise<void> => {
    stop(words.working);
    try {
      await (await import("../why/trace-file.ts")).saveTrace(await source.run(), format);
      stop();
    } catch (error) {
      stop(words.failed(String(error)));
    }
  };
  const replay = (stretch: Stretch): void =>
    void save(`${source.name}.${stretch.as}`, (onPart) => movingOf(source, stretch, looks, onPart));
  return (
    <section className={css["save"]}>
      <h3>{words.heading}</h3>
      <Row label={words.moment}>
        {STILLS.map((as) => button(as.toUpperCase(), `.${as}`, () => source.still({ ...looks, as })))}
      </Row>
      <Row label={words.page}>
        {STILLS.map((as) =>
          button(as.toUpperCase(), `-page.${as}`, () =>
            stillOf(snapshotOf(document.body.getBoundingClientRect(), looks.theme), as),
          ),
        )}
      </Row>
      <StretchRow {...{ source, words }} onSave={replay} onWrong={stop} />
      <Row label={words.run}>
        {button(words.save, RUN_FILE_ENDING, runFile)}
        <OpenButton label={words.open} onFile={source.open} />
      </Row>
      <Row label={words.trace}>
        <Button onClick={() => void trace("jsonl")}>JSON Lines</Button>
        <Button onClick={() => void trace("shiviz")}>ShiViz</Button>
      </Row>
      <div className={css["row"]}>
        <span aria-live="polite">{said}</span>
        {part === undefined ? null : (
          <>
            <progress aria-label={words.working} value={part} />
            <Button onClick={() => stop()}>{words.stop}</Button>
          </>
        )}
      </div>
    </section>
  );
}

function Row({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div className={css["row"]} role="group" aria-label={label}>
      <span>{label}</span>
      {children}
    </div>
  );
}

interface StretchProps {
  readonly source: Source;
  readonly words: Words;
  readonly onSave: (stretch: Stretch) => void;
  readonly onWrong: (sentence: string) => void;
}

function StretchRow({ source, words, onSave, onWrong }: StretchProps) {
  const [first, last] = [Math.ceil(source.span.from / MS) / 1_000, Math.floor(source.span.to / MS) / 1_000];
  const [typed, setTyped] = useState({ from: String(first), to: String(last), lasts: "" });
  const [from, to] = [Number(typed.from), Number(typed.to)];
  const span = { from: Math.round(from * SECOND), to: Math.round(to * SECOND) };
  const usual = Math.max(1, Math.ceil(source.secondsOf(span)));
  const seconds = Number(typed.lasts || usual);
  const fits = first <= from && span.from < span.to && to <= last && seconds > 0 && seconds <= SECONDS_MAX;
  const save = (as: Stretch["as"]): void =>
    fits ? onSave({ ...span, as, seconds }) : onWrong(words.badStretch(first, last, SECONDS_MAX));
  return (
    <Row label={words.stretch}>
      <Button onClick={() => save("gif")}>GIF</Button>
      <Button onClick={() => save("webm")}>WebM</Button>
      <div className={css["figures"]}>
        {(["from", "to", "lasts"] as const).map((name) => (
          <TextField
            key={name}
            type="number"
            step="any"
            label={words[name]}
            value={typed[name]}
            placeholder={name === "lasts" ? String(usual) : undefined}
            onChange={(value) => setTyped({ ...typed, [name]: value })}
          />
        ))}
      </div>
    </Row>
  );
}

function OpenButton({ label, onFile }: { readonly label: string; readonly onFile: (file: File) => void }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>{label}</Button>
      <input
        ref={input}
        type="file"
        accept=".json"
        hidden
        onChange={({ target }) => onFile(present(target.files?.[0], "a file"))}
      />
    </>
  );
}
