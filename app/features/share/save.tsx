/** The part of the Share dialog that saves files. */
import { type ReactNode, useRef, useState } from "react";
import { MS, present, RUN_FILE_ENDING, SECOND } from "../../../engine/index.ts";
import { useLang } from "../../i18n/store.ts";
import { sharedRecording } from "../../playback/link.ts";
import type { RunInfo } from "../../playback/playback.ts";
import { usePlayback } from "../../playback/use.ts";
import { encodeFile } from "../../shared/link/run-file.ts";
import { Button } from "../../shared/ui/button.tsx";
import { TextField } from "../../shared/ui/field.tsx";
import { useResolvedTheme } from "../../shared/ui/theme.ts";
import { stillOf } from "../export/canvas.ts";
import { captureStill } from "../export/capture.ts";
import { PLAIN_SECONDS, SECONDS_MAX, secondsOf } from "../export/scenery.ts";
import { snapshotOf } from "../export/snapshot.ts";
import { animationOf, type Stretch } from "./animation.ts";
import { MESSAGES } from "./messages.ts";
import css from "./save.module.css";
import { type Make, useJob } from "./use-job.ts";

const STILLS = ["svg", "png"] as const;

interface Props {
  readonly info: RunInfo;
  readonly masked: boolean;
  readonly onOpenFile: (file: File) => void;
}

export function Save({ info, masked, onOpenFile }: Props) {
  const playback = usePlayback();
  const name = info.view.story ?? "run";
  const recording = () => sharedRecording(playback, { masked });
  const looks = { lang: useLang(), theme: useResolvedTheme() };
  const words = MESSAGES[looks.lang];
  const { said, part, stop, save } = useJob(words);
  const button = (label: string, ending: string, make: Make) => (
    <Button key={label} onClick={() => void save(name + ending, make)}>
      {label}
    </Button>
  );
  const runFile = async (): Promise<Blob> => {
    const file = encodeFile(await recording());
    if (!file.ok) throw new Error(words.tooLong);
    return file.value;
  };
  const trace = async (format: "jsonl" | "shiviz"): Promise<void> => {
    stop(words.working);
    try {
      await (await import("../why/trace-file.ts")).saveTrace(await recording(), format);
      stop();
    } catch (error) {
      stop(words.failed(String(error)));
    }
  };
  const replay = (stretch: Stretch): void =>
    void save(`${name}.${stretch.as}`, (onPart) => animationOf(playback, stretch, looks, onPart));
  return (
    <section className={css["save"]}>
      <h3>{words.export}</h3>
      <Row label={words.moment}>
        {STILLS.map((as) => button(as.toUpperCase(), `.${as}`, () => captureStill(playback, { ...looks, as })))}
      </Row>
      <Row label={words.page}>
        {STILLS.map((as) =>
          button(as.toUpperCase(), `-page.${as}`, () =>
            stillOf(snapshotOf(document.body.getBoundingClientRect(), looks.theme), as),
          ),
        )}
      </Row>
      <StretchRow {...{ info, words }} onSave={replay} onWrong={stop} />
      <Row label={words.run}>
        {button(words.save, RUN_FILE_ENDING, runFile)}
        <OpenButton label={words.open} onFile={onOpenFile} />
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
  readonly info: RunInfo;
  readonly words: typeof MESSAGES.en;
  readonly onSave: (stretch: Stretch) => void;
  readonly onWrong: (sentence: string) => void;
}

function StretchRow({ info, words, onSave, onWrong }: StretchProps) {
  const [first, last] = [Math.ceil(info.span.from / MS) / 1_000, Math.floor(info.span.to / MS) / 1_000];
  const [typed, setTyped] = useState({ from: String(first), to: String(last), lasts: "" });
  const [from, to] = [Number(typed.from), Number(typed.to)];
  const span = { from: Math.round(from * SECOND), to: Math.round(to * SECOND) };
  const usual = Math.max(1, Math.ceil(info.narration === undefined ? PLAIN_SECONDS : secondsOf(info.narration, span)));
  const seconds = Number(typed.lasts || usual);
  const fits = first <= from && span.from < span.to && to <= last && seconds > 0 && seconds <= SECONDS_MAX;
  const save = (as: Stretch["as"]): void =>
    fits ? onSave({ ...span, as, seconds }) : onWrong(words.badSpan(first, last, SECONDS_MAX));
  return (
    <Row label={words.animation}>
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
