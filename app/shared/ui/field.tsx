import { type ComponentProps, type ReactNode, useId, useState } from "react";
import "./css.ts";
import css from "./controls.module.css";

type InputProps = Omit<ComponentProps<"input">, "onChange" | "className"> & {
  readonly label: string;
  readonly onChange: (value: string) => void;
  readonly problem?: string | null;
  readonly what?: string;
  readonly bare?: boolean;
};

export function TextField({ label, onChange, problem = null, what, bare = false, ...rest }: InputProps) {
  const id = useId();
  const note = useId();
  const description = problem ?? what;
  return (
    <div className={css["field"]}>
      <label htmlFor={id} className={bare ? "sr-only" : css["label"]}>
        {label}
      </label>
      <input
        {...rest}
        id={id}
        className={css["input"]}
        autoComplete="off"
        spellCheck={false}
        aria-invalid={problem !== null}
        aria-describedby={description === undefined ? undefined : note}
        onChange={(event) => onChange(event.target.value)}
      />
      {description === undefined ? null : (
        <span
          id={note}
          className={problem === null ? css["what"] : css["problem"]}
          role={problem === null ? undefined : "alert"}
        >
          {description}
        </span>
      )}
    </div>
  );
}

interface NumberFieldProps {
  readonly label: string;
  readonly unit: string;
  /** Null leaves the field empty, which `placeholder` then explains. */
  readonly value: number | null;
  readonly placeholder?: string | undefined;
  readonly onChange: (value: number | null) => void;
}

/** Accepts any decimal number. The form checks its range, so that it can name the limits. */
export function NumberField({ label, unit, value, placeholder, onChange }: NumberFieldProps) {
  const id = useId();
  // The text is kept while the user types, because "1." and "" are not numbers yet.
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <div className={css["number"]}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="number"
        step="any"
        className={css["input"]}
        required={placeholder === undefined}
        placeholder={placeholder}
        value={typed ?? value ?? ""}
        onBlur={() => setTyped(null)}
        onChange={({ target }) => {
          setTyped(target.value);
          if (target.value !== "" || placeholder !== undefined)
            onChange(target.value === "" ? null : target.valueAsNumber);
        }}
      />
      {unit}
    </div>
  );
}

interface RangeProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  /** The formatted value, shown beside the label and read by screen readers. */
  readonly valueText: string;
  readonly onChange: (value: number) => void;
}

export function Range({ label, value, min, max, step, valueText, onChange }: RangeProps) {
  const id = useId();
  const part = `${((Math.min(max, Math.max(min, value)) - min) / (max - min)) * 100}%`;
  return (
    <div className={css["field"]}>
      <label htmlFor={id} className={css["label"]}>
        {label} <span className={css["figure"]}>{valueText}</span>
      </label>
      <input
        id={id}
        type="range"
        className={css["range"]}
        style={{ "--part": part }}
        {...{ min, max, step, value }}
        aria-valuetext={valueText}
        onChange={(event) => onChange(event.target.valueAsNumber)}
      />
    </div>
  );
}

interface CheckProps {
  readonly label: ReactNode;
  readonly checked: boolean;
  readonly what?: string;
  readonly onChange: (checked: boolean) => void;
}

export function Check({ label, checked, what, onChange }: CheckProps) {
  const [name, note] = [useId(), useId()];
  return (
    <label className={css["check"]}>
      <input
        type="checkbox"
        checked={checked}
        aria-labelledby={name}
        aria-describedby={what === undefined ? undefined : note}
        onChange={(event) => onChange(event.target.checked)}
      />
      <span id={name}>{label}</span>
      {what === undefined ? null : (
        <span id={note} className={css["what"]}>
          {what}
        </span>
      )}
    </label>
  );
}
