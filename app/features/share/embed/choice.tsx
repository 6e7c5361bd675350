import { useId } from "react";
import css from "./dialog.module.css";

interface ChoiceProps {
  readonly label: string;
  readonly among: readonly string[];
  readonly chosen: number;
  readonly choose: (place: number) => void;
}

export function Choice({ label, among, chosen, choose }: ChoiceProps) {
  const name = useId();
  return (
    <fieldset className={css["choice"]}>
      <legend>{label}</legend>
      {among.map((one, i) => (
        <label key={one}>
          <input type="radio" name={name} checked={i === chosen} onChange={() => choose(i)} />
          {one}
        </label>
      ))}
    </fieldset>
  );
}
