/** Connects the picture's clicks to a live run. */
import { type ReactNode, useState } from "react";
import { type Command, type Flight, linkKey, nameOf, type ProcessId } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { isMoving, isStepping, isWaiting } from "../../../../playback/store/selectors.ts";
import { readRunState } from "../../../../playback/store/run-state.ts";
import { laneIds } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { indexOfEntry } from "../../../picture/model/hops.ts";
import type { CellContent } from "../../../picture/model/content.ts";
import { flightTitle } from "../../cluster/flight-labels.ts";
import { ACTION_MESSAGES } from "../../cluster/action-messages.ts";
import { useSelectedClient } from "../../debugger/selection.ts";
import { useLogWindow } from "../../raft/use-log-window.ts";
import { clickOn, commandFor, faultLabel, targetIn } from "../../../stage/faults.ts";
import type { LogCursor } from "../../../stage/log/model.ts";
import type { Opening, PictureControls } from "../../../picture/paint/controls.ts";
import type { Scene } from "../../../picture/scene.ts";
import type { LayerProps } from "../use-layers.ts";
import { ClientsMenus, StoreHead } from "./heads.tsx";
import { LIVE_MESSAGES } from "./messages.ts";
import type { Opened } from "./popups.tsx";
import { StepFooter } from "./step-footer.tsx";

/** A message that is stalled at a cut would only pile up there. The list of messages has those too. */
const isOnItsWay = ({ lost, from, to }: Flight, { cuts }: Mirror): boolean =>
  lost === null && !cuts.has(linkKey({ from, to }));

interface Controls {
  readonly controls: PictureControls;
  /** The index in the log's first column. */
  readonly first: number;
  readonly pointed: ProcessId | null;
  readonly popupIn: (scene: Scene) => ReactNode;
}

export function useControls(layers: LayerProps, columns: number): Controls {
  const { system, view, model, following } = layers;
  const { lab } = view;
  const { programs } = system;
  const language = useLanguage();
  const { lang } = language;
  const messages = LIVE_MESSAGES[lang];
  const player = usePlayer();
  const steps = useRunState(isStepping);
  const isPaused = useRunState((state) => !isMoving(state));
  // A fault that waits for the engine is shown as busy.
  useRunState(({ waiting }) => waiting);
  const [opened, setOpened] = useState<Opened | null>(null);
  const [pointed, setPointed] = useState<ProcessId | null>(null);
  const marked = [...model.marks.entry]
    .map(indexOfEntry)
    .sort((a, b) => a - b)
    .at(-1);
  const cellUnder = ({ id, index }: LogCursor): CellContent | undefined =>
    model.lanes.logs(index, 1).find((log) => log.id === id)?.cells[0];
  const follow = (cursor: LogCursor): void => {
    const entry = cellUnder(cursor);
    if (entry !== undefined) following.toggle("entry", entry.id);
  };
  const { first, cursor, gridProps, range } = useLogWindow(view, columns, follow, marked, model.lanes.last);
  const cell = cursor && cellUnder(cursor);
  const { onPointerUp: _, ...logProps } = gridProps;
  const run = (command: Command | null) => (): void => void (command && player.dispatch(command));
  const named = (id: ProcessId): string => (laneIds(view).includes(id) ? nameOf(view, id, "title") : model.nameOf(id));
  const open = (what: Opened["what"], at: Opening): void => {
    const client = lab?.clients.find(({ id }) => id === what);
    if (client !== undefined) useSelectedClient.setState(client.id, true);
    setOpened({ what, ...at, opener: document.activeElement instanceof HTMLElement ? document.activeElement : null });
  };
  const controls: PictureControls = {
    following,
    memberAction: (id) => {
      const { name, command } = clickOn(targetIn(view, id));
      const fault = faultLabel(name, lang);
      return {
        label: messages.clickTo(fault, named(id)),
        description: ACTION_MESSAGES[lang].memberHint(fault),
        isBusy: isWaiting(command)(readRunState(player.runId)),
        run: run(command),
      };
    },
    linkAction: ({ id, from, to, look }) => {
      const words = { cut: messages.reconnect, "one-way": messages.reconnectOneWay }[look as string] ?? messages.cut;
      // A link's name does not change with the direction of its traffic.
      const [a, b] = look === "one-way" || id.startsWith(`${from} `) ? [from, to] : [to, from];
      return {
        label: words(named(a), named(b)),
        run: run(commandFor(targetIn(view, a, [b]), "reconnect", "isolate")),
      };
    },
    menuLabel: ACTION_MESSAGES[lang].menuLabel,
    open,
    onPoint: setPointed,
    flights: isPaused
      ? [...view.flights.values()].filter(
          (flight) => isOnItsWay(flight, view) && !(system.hidesRaft && flight.kind.includes("vote")),
        )
      : [],
    flightLabel: (flight) => flightTitle(language, flight, view),
    openFlight: ({ id }, at) => open(id, at),
    linksLabel: messages.links,
    log: {
      props: logProps,
      cursor,
      about: cursor === null ? "" : (system.describeCell?.(view, cursor, cell?.id, language) ?? cell?.label ?? ""),
    },
    footerOf:
      steps && lab && programs
        ? (id) => (
            <StepFooter
              programs={programs}
              id={id}
              lab={lab}
              doing={model.cards.find((card) => card.id === id)?.doing ?? { is: "down" }}
            />
          )
        : null,
    clientsHead: (scene) => <ClientsMenus scene={scene} />,
    storeHead: (text) => <StoreHead {...layers} text={text} />,
  };
  const popupIn = (scene: Scene): ReactNode =>
    opened && <system.Popups key={opened.what} {...{ opened, scene, range }} onClose={() => setOpened(null)} />;
  return { controls, first, pointed, popupIn };
}
