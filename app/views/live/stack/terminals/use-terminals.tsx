/** Connects the picture's terminals and chips to a live run. */
import { type MouseEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { type ProcessId, terminalsOf } from "../../../../../engine/index.ts";
import { useLang } from "../../../../i18n/store.ts";
import { usePlayer } from "../../../../playback/live/use.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Masked } from "../../../../shared/ui/select.tsx";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { connectedMembers } from "../../../picture/model/connections.ts";
import { Endpoint, useOpenTerminal, useRecent } from "../../console/controls.tsx";
import { Prompt, PROMPT_ID, type PromptMemory, usePromptMemory } from "../../console/prompt.tsx";
import { ExternalClientList } from "../../external/client-list.tsx";
import { externalClientsOf } from "../../external/clients.ts";
import { EXAMPLE_COMMANDS } from "../../panels/etcd/example-commands.ts";
import { ETCD_MESSAGES } from "../../panels/etcd/messages.ts";
import { type ConsoleControls, useConsole } from "../../panels/etcd/use-console.ts";
import { Glyph } from "../../../picture/paint/glyph.tsx";
import type { ChipContent, TerminalFace } from "../../../picture/layouts/terminals/faces.ts";
import type { TerminalOptions } from "../../../picture/layouts/terminals/scene.ts";
import type { TerminalControls } from "../../../picture/layouts/terminals/terminals.tsx";
import type { EtcdLayers } from "../etcd/system.ts";
import { TYPING_MESSAGES } from "./messages.ts";
import { FIRST_COMMAND, offeredKey, type Typing } from "./offers.ts";
import type { Opened } from "./popups.tsx";
import css from "./terminals.module.css";

const Popups = lazyPanel(() => import("./popups.tsx"));

/** "Clients", and that with "+ Terminal". */
const HEAD_WIDTH = { still: 64, typing: 146 };

interface Connected {
  readonly options: Required<Pick<TerminalOptions, "recent" | "enlarged" | "headWidth" | "programs">>;
  readonly controls: TerminalControls;
  readonly popup: ReactNode;
}

export function useTerminalControls({ view, etcd }: EtcdLayers, typing: Typing, hasHints: boolean): Connected {
  const lang = useLang();
  const messages = TYPING_MESSAGES[lang];
  const player = usePlayer();
  const [recent, choose] = useRecent(terminalsOf(etcd));
  const [enlarged, setEnlarged] = useState<ProcessId | null>(null);
  const [opened, setOpened] = useState<Opened | null>(null);
  const awaitsFocus = useRef<ProcessId>(null);
  const memory = usePromptMemory();
  const canType = typing !== "none" && etcd.console !== null;
  const isGateway = etcd.programs !== undefined;
  const switchTo = (id: ProcessId): void => {
    choose(id);
    if (enlarged !== null) setEnlarged(id);
    awaitsFocus.current = id;
  };
  // A prompt can take the focus only once its terminal has a place.
  useEffect(() => {
    if (awaitsFocus.current !== recent[0]) return;
    awaitsFocus.current = null;
    document.getElementById(PROMPT_ID)?.focus();
  });
  const addTerminal = useOpenTerminal(switchTo);
  const key = offeredKey(etcd);
  const addWatch = useOpenTerminal(() => {
    if (etcd.console !== null && !memory.drafts[etcd.console.id]) memory.setDraft(etcd.console.id, FIRST_COMMAND);
    player.play();
  });
  const open = (clients: Opened["clients"], { currentTarget: element, detail }: MouseEvent<HTMLElement>): void =>
    setOpened({ clients, element, byKey: detail === 0 });
  const onChip = (chips: readonly ChipContent[], event: MouseEvent<HTMLElement>): void =>
    chips.length === 1 && chips[0]?.kind === "terminal" ? switchTo(chips[0].id) : open(chips, event);
  const offerIn = ({ id, terminal }: TerminalFace): string => {
    if (typing !== "invited" || isGateway || terminal.lines.length > 0) return "";
    if (id === etcd.console?.id) return hasHints ? FIRST_COMMAND : "";
    return etcd.terminals?.size === 1 ? `watch ${key}` : "";
  };
  const headWidth = canType ? HEAD_WIDTH.typing : HEAD_WIDTH.still;
  const watchOffer = (
    <>
      <p>{messages.watchOffer}</p>
      <Button onClick={() => addWatch?.(`watch ${key}`)}>
        <code>+ watch {key}</code>
      </Button>
    </>
  );
  const controls: TerminalControls = {
    heading: canType && addTerminal && (
      <button
        type="button"
        className={css["add"]}
        title={ETCD_MESSAGES[lang].terminalNew}
        onClick={() => addTerminal()}
      >
        {messages.addTerminal}
      </button>
    ),
    menusOf: (face) => (
      <>
        {canType && <EndpointMenu face={face} member={connectedMembers(view, face.id)[0]} />}
        <button
          type="button"
          className={css["menu"]}
          aria-label={messages.menu(face.name)}
          aria-haspopup="menu"
          onClick={(event) => open([{ ...face, kind: "terminal" }], event)}
        >
          <Glyph name="more" />
        </button>
      </>
    ),
    promptOf: canType
      ? (face) => <TerminalPrompt {...{ face, memory }} isMain={face.id === recent[0]} offered={offerIn(face)} />
      : null,
    hint: hasHints && recent.length === 1 && <Examples memory={memory} />,
    vacancy: isGateway ? <Programs /> : canType ? watchOffer : null,
    onChip,
  };
  const onEnlarge = (id: ProcessId): void => {
    choose(id);
    setEnlarged(enlarged === id ? null : id);
  };
  const popup = opened && <Popups {...{ opened, view, enlarged, onEnlarge }} onChoose={switchTo} onOpen={setOpened} />;
  const programs = externalClientsOf(view).map(({ id }) => id);
  return { options: { recent, enlarged, headWidth, programs }, controls, popup };
}

function Programs() {
  return (
    <div className={css["programs"]}>
      <ExternalClientList />
    </div>
  );
}

/** A command would seem to do nothing while the run is paused, so it resumes playback. */
function usePlayingConsole(id?: ProcessId): ConsoleControls | null {
  const player = usePlayer();
  const console = useConsole(id);
  const playing =
    <Args extends unknown[]>(send: (...args: Args) => void) =>
    (...args: Args): void => {
      send(...args);
      player.play();
    };
  return (
    console && {
      ...console,
      line: playing(console.line),
      paste: playing(console.paste),
      interrupt: playing(console.interrupt),
    }
  );
}

interface PromptProps {
  readonly face: TerminalFace;
  readonly memory: PromptMemory;
  readonly isMain: boolean;
  readonly offered: string;
}

function TerminalPrompt({ face: { id, name, status }, isMain, ...props }: PromptProps) {
  const console = usePlayingConsole(id);
  return console && <Prompt {...{ ...props, console, status }} otherName={isMain ? undefined : name} />;
}

/** @param member the one that the running command talks to */
function EndpointMenu({
  face: { id, terminal },
  member,
}: {
  readonly face: TerminalFace;
  readonly member: ProcessId | undefined;
}) {
  const lang = useLang();
  const console = usePlayingConsole(id);
  const { on } = TYPING_MESSAGES[lang];
  const { busy, endpoints } = terminal;
  if (console === null || busy) return member && <span>{on(member)}</span>;
  const chosen = endpoints?.includes(",") === false ? on(endpoints.replace(/:2379$/, "") || "127.0.0.1") : undefined;
  return (
    <div className={css["endpoint"]}>
      <Masked text={chosen ?? ETCD_MESSAGES[lang].consoleEndpointAll}>
        <Endpoint console={console} />
      </Masked>
    </div>
  );
}

function Examples({ memory }: { readonly memory: PromptMemory }) {
  const { orTry } = TYPING_MESSAGES[useLang()];
  const console = usePlayingConsole();
  const run = (command: string): void => {
    console?.line(command);
    if (console !== null) memory.setDraft(console.view.id, "");
  };
  return (
    <div className={css["examples"]}>
      <p>{orTry}</p>
      {EXAMPLE_COMMANDS.filter((command) => command !== FIRST_COMMAND).map((command) => (
        <button key={command} type="button" onClick={() => run(command)}>
          {command}
        </button>
      ))}
    </div>
  );
}
