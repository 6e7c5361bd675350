import { type Ref, useId, useState } from "react";
import { classes } from "../../shared/ui/css.ts";
import { TextField } from "../../shared/ui/field.tsx";
import { useEditor } from "./editor.ts";
import css from "./fields.module.css";
import { useEditorStrings } from "./messages.ts";

/** The remaining length is shown once it is below this share of the limit. */
const NEARLY_FULL = 0.2;

interface TextProps {
  readonly label: string;
  readonly value: string;
  readonly limit: number;
  /** The whole text, if it is over the limit. */
  readonly typed: string | undefined;
  readonly onChange: (value: string, typed?: string) => void;
  readonly placeholder?: string;
  readonly className?: string | undefined;
  /** Hides the label visually. */
  readonly bare?: boolean;
  readonly ref?: Ref<HTMLTextAreaElement>;
}

/** One paragraph of plain text, in a field that grows with it. */
export function GrowingText({
  label,
  value,
  typed,
  limit,
  onChange,
  placeholder,
  className,
  bare = false,
  ref,
}: TextProps) {
  const [messages, editor, id] = [useEditorStrings(), useEditor(), useId()];
  const text = typed ?? value;
  const left = limit - text.length;
  const change = (next: string): void =>
    // The cut must not split a surrogate pair.
    next.length > limit ? onChange(next.slice(0, limit).replace(/\p{Surrogate}$/u, ""), next) : onChange(next);
  return (
    <div className={classes(css["field"], className)}>
      <label htmlFor={id} className={bare ? "sr-only" : undefined}>
        {label}
      </label>
      <div className={css["growing"]} data-text={text || placeholder}>
        <textarea
          {...{ id, ref, placeholder }}
          value={text}
          rows={1}
          aria-invalid={left < 0}
          onBlur={() => editor.endEdit()}
          onKeyDown={(event) => event.key === "Enter" && !event.nativeEvent.isComposing && event.preventDefault()}
          onChange={({ target }) => change(target.value.replaceAll("\n", " "))}
        />
      </div>
      <small role="status">
        {left < 0 ? messages.tooLong(-left) : left < NEARLY_FULL * limit ? messages.left(left) : null}
      </small>
    </div>
  );
}

interface TimeProps {
  readonly label: string;
  /** In seconds. */
  readonly value: number;
  readonly range: readonly [min: number, max: number];
  readonly problemWith?: (seconds: number) => string | null;
  /** The text that was refused, if any. */
  readonly typed: string | undefined;
  readonly onChange: (seconds: number, typed?: string) => void;
}

/** Takes effect on Enter or on leaving the field, because the digits of a time are often invalid until the last one. */
export function TimeField({ label, value, typed, range: [min, max], problemWith, onChange }: TimeProps) {
  const messages = useEditorStrings();
  const [typing, setTyping] = useState<{ readonly text: string; readonly over: number } | null>(null);
  // A drag or Undo replaces whatever was typed.
  const text = typing?.over === value ? typing.text : typed;
  const seconds = text?.trim() ? Number(text.replace(",", ".")) : Number.NaN;
  const problem =
    min <= seconds && seconds <= max
      ? (problemWith?.(seconds) ?? null)
      : messages.outOfRange(Math.ceil(min * 1_000) / 1_000, Math.floor(max * 1_000) / 1_000);
  const commit = (): void => {
    setTyping(null);
    if (problem === null && (seconds !== value || typed !== undefined)) onChange(seconds);
    else if (problem !== null && text !== typed) onChange(value, text);
  };
  return (
    <TextField
      label={label}
      inputMode="decimal"
      value={text ?? Number(value.toFixed(3))}
      problem={text !== undefined && text === typed ? problem : null}
      onChange={(next) => setTyping({ text: next, over: value })}
      onBlur={commit}
      onKeyDown={({ key }) => key === "Enter" && commit()}
    />
  );
}
