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
  readonly onChange: (value: string) => void;
  readonly placeholder?: string;
  readonly className?: string | undefined;
  /** Hides the label visually. */
  readonly bare?: boolean;
  readonly ref?: Ref<HTMLTextAreaElement>;
}

/** One paragraph of plain text, in a field that grows with it. */
export function GrowingText({ label, value, limit, onChange, placeholder, className, bare = false, ref }: TextProps) {
  const [messages, editor, id] = [useEditorStrings(), useEditor(), useId()];
  const left = limit - value.length;
  return (
    <div className={classes(css["field"], className)}>
      <label htmlFor={id} className={bare ? "sr-only" : undefined}>
        {label}
      </label>
      <div className={css["growing"]} data-text={value || placeholder}>
        <textarea
          {...{ id, ref, value, placeholder }}
          rows={1}
          maxLength={limit}
          onBlur={() => editor.endEdit()}
          onKeyDown={(event) => event.key === "Enter" && !event.nativeEvent.isComposing && event.preventDefault()}
          onChange={({ target }) => onChange(target.value.replaceAll("\n", " "))}
        />
      </div>
      <small role="status">{left < NEARLY_FULL * limit ? messages.left(left) : null}</small>
    </div>
  );
}

interface TimeProps {
  readonly label: string;
  /** In seconds. */
  readonly value: number;
  readonly range: readonly [min: number, max: number];
  readonly problemWith?: (seconds: number) => string | null;
  readonly onChange: (seconds: number) => void;
}

/** Takes effect on Enter or on leaving the field, because the digits of a time are often invalid until the last one. */
export function TimeField({ label, value, range: [min, max], problemWith, onChange }: TimeProps) {
  const messages = useEditorStrings();
  const [typed, setTyped] = useState<{
    readonly text: string;
    readonly over: number;
    readonly problem?: string;
  } | null>(null);
  // A drag or Undo replaces whatever was typed.
  const pending = typed?.over === value ? typed : null;
  const commit = (): void => {
    if (pending === null) return;
    const seconds = pending.text.trim() === "" ? Number.NaN : Number(pending.text.replace(",", "."));
    const isInRange = min <= seconds && seconds <= max;
    const problem = isInRange
      ? problemWith?.(seconds)
      : messages.outOfRange(Math.ceil(min * 1_000) / 1_000, Math.floor(max * 1_000) / 1_000);
    setTyped(problem ? { ...pending, problem } : null);
    if (!problem && seconds !== value) onChange(seconds);
  };
  return (
    <TextField
      label={label}
      inputMode="decimal"
      value={pending?.text ?? Number(value.toFixed(3))}
      problem={pending?.problem ?? null}
      onChange={(text) => setTyped({ text, over: value })}
      onBlur={commit}
      onKeyDown={({ key }) => key === "Enter" && commit()}
    />
  );
}
