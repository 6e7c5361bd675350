import { useTalkStrings } from "./messages.ts";
import css from "./speaker.module.css";

export function KeyList() {
  return (
    <ul className={css["keys"]}>
      {useTalkStrings().keys.map(([key, does]) => (
        <li key={key}>
          <b>{key}</b> {does}
        </li>
      ))}
    </ul>
  );
}
