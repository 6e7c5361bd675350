/**
 * The etcdctl console, with its terminals and one prompt for them all. It uses ordinary elements instead of a terminal
 * emulator, so that it works with screen readers, text selection and phones.
 */
import { useState } from "react";
import { type ProcessId, terminalName } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Icon } from "../../../shared/ui/icon.tsx";
import ClientMenu, { type MenuTarget } from "../store/client-menu.tsx";
import { RequestScenes } from "../panels/scenes/request-scenes.tsx";
import css from "../panels/etcd/console.module.css";
import { EXAMPLE_COMMANDS } from "../panels/etcd/example-commands.ts";
import { ETCD_MESSAGES } from "../panels/etcd/messages.ts";
import { Endpoint, useOpenTerminal, useRecent } from "./controls.tsx";
import { Prompt, PROMPT_ID, usePromptMemory } from "./prompt.tsx";
import { Screens, useTerminals } from "./screens.tsx";
import { useConsole } from "../panels/etcd/use-console.ts";

export default function ConsolePanel() {
  const messages = useMessages(ETCD_MESSAGES);
  const all = useTerminals();
  const [recent, choose] = useRecent(all);
  const console = useConsole(recent[0]);
  const memory = usePromptMemory();
  if (console === null) return null;
  const { id, lines, busy } = console.view;
  const isAlone = all.length === 1;
  const isUnused = isAlone && lines.length === 0;
  const switchTo = (other: ProcessId): void => {
    choose(other);
    document.getElementById(PROMPT_ID)?.focus();
  };
  return (
    <section className={css["console"]} aria-label="etcdctl" data-panel="console" tabIndex={-1}>
      <header>
        <h3 className={isAlone ? undefined : "sr-only"}>etcdctl</h3>
        {(isAlone ? [] : all).map((one) => (
          <Button key={one.id} aria-pressed={one.id === id} onClick={() => switchTo(one.id)}>
            {terminalName(one.id)}
          </Button>
        ))}
        {!isUnused && <NewTerminal isSpelledOut={busy} onOpened={switchTo} />}
        <span />
        {!isUnused && !busy && <Endpoint console={console} />}
        {!isUnused && <FaultMenu client={id} />}
      </header>
      {isUnused && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- In a short console it scrolls.
        <div className={css["hint"]} tabIndex={0}>
          <p>{messages.consoleHint}</p>
          {EXAMPLE_COMMANDS.map((command) => (
            <code key={command}>{command}</code>
          ))}
        </div>
      )}
      <Screens terminals={all.filter((one) => recent.includes(one.id))} label={messages.consoleOutput} isInteractive />
      <details className={css["request"]}>
        <summary>{messages.consoleRequest}</summary>
        <RequestScenes />
      </details>
      <PausedNotice />
      <Prompt console={console} memory={memory} name={isAlone ? "" : terminalName(id)} />
    </section>
  );
}

interface NewTerminalProps {
  readonly isSpelledOut: boolean;
  readonly onOpened: (id: ProcessId) => void;
}

function NewTerminal({ isSpelledOut, onOpened }: NewTerminalProps) {
  const messages = useMessages(ETCD_MESSAGES);
  const open = useOpenTerminal(onOpened);
  if (open === null) return isSpelledOut && <small>{messages.terminalsFull}</small>;
  return (
    <Button aria-label={messages.terminalNew} title={messages.terminalNew} onClick={() => open()}>
      {isSpelledOut ? messages.terminalNew : "+"}
    </Button>
  );
}

function FaultMenu({ client }: { readonly client: ProcessId }) {
  const { terminalFaults } = useMessages(ETCD_MESSAGES);
  const [target, setTarget] = useState<MenuTarget | null>(null);
  const name = terminalName(client);
  return (
    <>
      <Button
        square
        aria-label={terminalFaults(name)}
        aria-haspopup="menu"
        onClick={({ currentTarget: element, detail }) =>
          setTarget({ client, name, lease: null, element, byKey: detail === 0 })
        }
      >
        <Icon name="down" size={12} />
      </Button>
      {target && <ClientMenu target={target} onClose={() => setTarget(null)} />}
    </>
  );
}

function PausedNotice() {
  const messages = useMessages(ETCD_MESSAGES);
  return useRunState((state) => state.playing) ? null : <p className={css["still"]}>{messages.consoleStill}</p>;
}
