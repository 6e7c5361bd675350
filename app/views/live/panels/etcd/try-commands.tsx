/** Buttons that run suggested commands in the console. */
import { useMessages } from "../../../../i18n/store.ts";
import css from "./console.module.css";
import { ETCD_MESSAGES } from "./messages.ts";
import { useConsole } from "./use-console.ts";

interface Props {
  readonly commands: readonly string[];
}

export function TryCommands({ commands }: Props) {
  const messages = useMessages(ETCD_MESSAGES);
  const console = useConsole();
  if (console === null) return null;
  return (
    <ul className={css["try"]} aria-label={messages.consoleTry}>
      {commands.map((command) => (
        <li key={command}>
          <button type="button" onClick={() => console.run(command)}>
            <code>{command}</code>
          </button>
        </li>
      ))}
    </ul>
  );
}
