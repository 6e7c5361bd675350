/**
 * The etcdctl console, with its terminals and one prompt for them all. It uses ordinary elements instead of a terminal
 * emulator, so that it works with screen readers, text selection and phones.
 */
import { useState } from "react";
import { type ConsoleView, type ProcessId, SPARE_TERMINALS, terminalName } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { usePlayer, useView, useRunState } from "../../playback/live/use.ts";
import { memberIds } from "../../shared/view/facts.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { Select } from "../../shared/ui/select.tsx";
import ClientMenu, { type MenuTarget } from "../store/client-menu.tsx";
import { RequestScenes } from "../panels/scenes/request-scenes.tsx";
import css from "../panels/etcd/console.module.css";
import { EXAMPLE_COMMANDS } from "../panels/etcd/example-commands.ts";
import { ETCD_MESSAGES } from "../panels/etcd/messages.ts";
import { Prompt } from "./prompt.tsx";
import { Screens, useTerminals } from "./screens.tsx";
import { endpointChoice, NO_CHOICE, recentTerminals } from "./terminals.ts";
import { type ConsoleControls, useConsole } from "../panels/etcd/use-console.ts";

export default function ConsolePanel() {
  const messages = useMessages(ETCD_MESSAGES);
  const all = useTerminals();
  const [recent, choose] = useRecent(all);
  const console = useConsole(recent[0]);
  if (console === null) return null;
  const { id, lines, busy } = console.view;
  const isAlone = all.length === 1;
  const isUnused = isAlone && lines.length === 0;
  const switchTo = (other: ProcessId): void => {
    choose(other);
    document.getElementById("console-line")?.focus();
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
        <NewTerminal isSpelledOut={busy} onOpened={switchTo} />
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
      <Prompt console={console} name={isAlone ? "" : terminalName(id)} />
    </section>
  );
}

function useRecent(all: readonly ConsoleView[]): [recent: ProcessId[], choose: (id: ProcessId) => void] {
  const [chosen, setChosen] = useState(NO_CHOICE);
  const { choice, recent } = recentTerminals(all, chosen);
  if (choice !== chosen) setChosen(choice);
  return [recent, (id) => setChosen({ ...choice, ids: [id, ...recent] })];
}

interface NewTerminalProps {
  readonly isSpelledOut: boolean;
  readonly onOpened: (id: ProcessId) => void;
}

function NewTerminal({ isSpelledOut, onOpened }: NewTerminalProps) {
  const messages = useMessages(ETCD_MESSAGES);
  const player = usePlayer();
  const client = useView(({ etcd }) => SPARE_TERMINALS.find((id) => !etcd?.terminals?.has(id)));
  if (client === undefined) return isSpelledOut && <small>{messages.terminalsFull}</small>;
  const open = async (): Promise<void> => {
    if ((await player.dispatch({ type: "console", client, input: { do: "type", text: "" } })) === null)
      onOpened(client);
  };
  return (
    <Button aria-label={messages.terminalNew} title={messages.terminalNew} onClick={() => void open()}>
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

/** Selects the member to talk to, by setting the console's variable for etcdctl's endpoints. */
function Endpoint({ console }: { readonly console: ConsoleControls }) {
  const messages = useMessages(ETCD_MESSAGES);
  const members = useView(memberIds);
  return (
    <Select
      bare
      label={messages.consoleEndpoint}
      {...endpointChoice(console.view, members, messages.consoleEndpointAll)}
      onChange={(endpoints) => console.line(`ETCDCTL_ENDPOINTS=${endpoints}`)}
    />
  );
}

function PausedNotice() {
  const messages = useMessages(ETCD_MESSAGES);
  return useRunState((state) => state.playing) ? null : <p className={css["still"]}>{messages.consoleStill}</p>;
}
