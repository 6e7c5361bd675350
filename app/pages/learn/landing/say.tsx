import { Bilingual } from "../messages.tsx";
import { DOOR_MESSAGES, type DoorMessages } from "./messages.ts";

/** One of these pages' own strings, in both languages. */
export function Say({ what }: { readonly what: (messages: DoorMessages) => string | undefined }) {
  return <Bilingual render={({ sandbox }) => what(DOOR_MESSAGES[sandbox.lang])} />;
}

export function Steps({ of }: { readonly of: (messages: DoorMessages) => readonly string[] }) {
  return (
    <ol>
      {of(DOOR_MESSAGES.en).map((step, i) => (
        <li key={step}>
          <Say what={(messages) => of(messages)[i]} />
        </li>
      ))}
    </ol>
  );
}
