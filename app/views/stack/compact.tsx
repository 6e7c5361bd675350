/** The layout for an article, a phone or a slide. Each client shares a card with its key, and each member heads its log. */
import { type ReactNode, useState } from "react";
import { useMessages } from "../../i18n/store.ts";
import { useRunState } from "../../playback/live/use.ts";
import { isStepping } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useReturnFocus } from "../../shared/ui/focus.ts";
import { cardsIn, isNarrow, type Room } from "../stage/stack/layout.ts";
import { STACK_MESSAGES } from "../stage/stack/messages.ts";
import { useRoom } from "../stage/stack/use-room.ts";
import { Clients } from "./clients.tsx";
import { placeTools, type Tool } from "./compact-tools.ts";
import { CrashButton, PartitionButton, PauseButton } from "./fault-buttons.tsx";
import { LogLayer } from "./log-layer.tsx";
import { CONTROL_MESSAGES } from "./messages.ts";
import { Code, CodeButton, LockSettings, useHasLab, useShowsCode } from "./parts.tsx";
import { StackHeadline } from "./headline.tsx";
import css from "./stack.module.css";
import { StepBackButton, StepThroughButton } from "./stepping.tsx";
import { MemberChoice, StoreLayer } from "./store-layer.tsx";
import { useLayers } from "./use-layers.ts";
import { Introduction } from "./invitation.tsx";

/** From this width in rem, the lock's settings have a row, and the code stands beside the layers. */
const ROOMY = 56;

interface Props {
  /** Takes the lock's place in a run without one. */
  readonly top: ReactNode;
  /** The page's own item under "More controls". */
  readonly more?: ReactNode;
  /** The page's own button. */
  readonly tool?: ReactNode;
}

export default function CompactStack({ top, more, tool }: Props) {
  const [measureAll, all] = useRoom();
  const [measure, room] = useRoom();
  const hasSettingsRow = useHasLab() && room.width >= ROOMY;
  return (
    <div ref={measureAll} className={css["compact"]} data-roomy={all.width >= ROOMY ? "" : undefined}>
      <div ref={measure} className={css["column"]} data-narrow={isNarrow(room.width) ? "" : undefined}>
        <Introduction />
        <StackHeadline hasAllWords={room.width >= ROOMY} />
        {hasSettingsRow && (
          <div className={css["settingsRow"]}>
            <Settings />
          </div>
        )}
        <Layers top={top} room={room} />
        <Tools isNarrow={isNarrow(room.width)} hasSettings={!hasSettingsRow} more={more} tool={tool} />
      </div>
      {useShowsCode() && <Code />}
    </div>
  );
}

function Layers({ top, room: { width } }: { readonly top: ReactNode; readonly room: Room }) {
  const messages = useMessages(STACK_MESSAGES);
  const layers = useLayers();
  if (layers === null) return null;
  const { view, following, model } = layers;
  const { lab } = view;
  return (
    <>
      {lab === null ? (
        <div className={css["stores"]}>
          {top && <div className={css["top"]}>{top}</div>}
          <StoreLayer {...layers} columns={0} />
        </div>
      ) : (
        <section aria-label={messages.lock} data-panel="lock">
          <Clients
            {...{ view, model, lab, following }}
            room={cardsIn(width, lab.clients.length)}
            layout={isNarrow(width) ? "rows" : "compact"}
          />
        </section>
      )}
      <LogLayer {...layers} hasHeads hasStages={lab === null ? width >= ROOMY : !isNarrow(width)} />
    </>
  );
}

function Settings() {
  const layers = useLayers();
  return (
    <>
      <LockSettings />
      {layers && <MemberChoice {...layers} />}
    </>
  );
}

interface ToolsProps {
  readonly isNarrow: boolean;
  readonly hasSettings: boolean;
  readonly more: ReactNode;
  readonly tool: ReactNode;
}

const TOOLS = {
  pause: PauseButton,
  partition: PartitionButton,
  stepBack: StepBackButton,
  stepThrough: StepThroughButton,
  code: CodeButton,
  settings: Settings,
};

function renderTool(tool: Tool) {
  const Control = TOOLS[tool];
  return <Control key={tool} />;
}

function Tools({ isNarrow, hasSettings, more, tool }: ToolsProps) {
  const messages = useMessages(CONTROL_MESSAGES);
  const hasLab = useHasLab();
  const steps = useRunState(isStepping);
  const [isOpen, setOpen] = useState(false);
  const { row, menu } = placeTools({ isNarrow, hasLab, isStepping: steps, hasSettings });
  return (
    <div
      className={css["tools"]}
      data-control=""
      role="presentation"
      onKeyDown={({ key }) => key === "Escape" && setOpen(false)}
    >
      <CrashButton />
      {row.map(renderTool)}
      {tool}
      {(menu.length > 0 || more) && (
        <Button aria-label={messages.more} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          ⋯
        </Button>
      )}
      {isOpen && (
        <MoreTools>
          {menu.map(renderTool)}
          {more}
        </MoreTools>
      )}
    </div>
  );
}

function MoreTools({ children }: { readonly children: ReactNode }) {
  useReturnFocus();
  return <div className={css["more"]}>{children}</div>;
}
