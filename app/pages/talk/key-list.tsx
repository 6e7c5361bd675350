import css from "./speaker.module.css";
import { useTalkWords } from "./words.ts";

export function KeyList() {
  return (
    <ul className={css["keys"]}>
      {useTalkWords().keys.map(([key, does]) => (
        <li key={key}>
          <b>{key}</b> {does}
        </li>
      ))}
    </ul>
  );
}
