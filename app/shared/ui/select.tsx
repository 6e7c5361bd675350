/** A labelled select. It is separate from `field.tsx`, because it is the only field in the first bundle. */
import { type ReactNode, useId } from "react";
import "./css.ts";
import css from "./controls.module.css";
import { Icon } from "./icon.tsx";

interface SelectProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly { readonly value: string; readonly text: string; readonly group?: string }[];
  readonly onChange: (value: string) => void;
  /** Hides the label visually. */
  readonly bare?: boolean;
  readonly what?: string;
}

export function Select({ label, value, options, onChange, bare = false, what }: SelectProps) {
  const id = useId();
  const optionsOf = (group: string | undefined) =>
    options.map((option) =>
      option.group === group ? (
        <option key={option.value} value={option.value}>
          {option.text}
        </option>
      ) : null,
    );
  return (
    <div className={css["field"]}>
      <label htmlFor={id} className={bare ? "sr-only" : css["label"]}>
        {label}
      </label>
      <select id={id} className={css["select"]} value={value} onChange={(event) => onChange(event.target.value)}>
        {[...new Set(options.map(({ group }) => group))].map((group) =>
          group === undefined ? (
            optionsOf(group)
          ) : (
            <optgroup key={group} label={group}>
              {optionsOf(group)}
            </optgroup>
          ),
        )}
      </select>
      {what === undefined ? null : <span className={css["what"]}>{what}</span>}
    </div>
  );
}

/** Shows a short text in place of a control. The control lies over it unseen, so it keeps its own behaviour. */
export function Masked({ text, children }: { readonly text: ReactNode; readonly children: ReactNode }) {
  return (
    <div className={css["masked"]}>
      <span>{text}</span>
      <Icon name="down" size={11} />
      <div>{children}</div>
    </div>
  );
}
