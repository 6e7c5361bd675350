/** The bar of every live page: the faults, the playback controls, a short timeline, and what the moment offers. */
import { Fragment, memo, type ReactNode, useCallback, useRef } from "react";
import type { NameForm } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useRunState, useStarted, useView } from "../../../../playback/live/use.ts";
import { awaitsEngine, isStepping, showsLayers } from "../../../../playback/store/selectors.ts";
import { leaderKind } from "../../../../shared/view/facts.ts";
import { firstPanel, lazyPanel, WhileLoading } from "../../../boundary/lazy-panel.tsx";
import { Notices } from "../../panels/notices.tsx";
import { hasLock } from "../../../stage/lock/card-model.ts";
import { flag, rem } from "../../../picture/paint/style.ts";
import { StepButtons, Transport } from "../../timeline/transport.tsx";
import { hasSurvivedByLuck, offeredRepairs, staleLeaderToWrite } from "../choices.ts";
import { CrashButton, PartitionButton, PauseButton, RepairButton } from "../fault-buttons.tsx";
import { CONTROL_MESSAGES } from "../messages.ts";
import { More } from "../more.tsx";
import { CodeButton } from "./code-choice.tsx";
import { StepBackButton, StepThroughButton } from "../stepping.tsx";
import { AMPLE_FROM, type MomentOffer, placeOffers, placeTools, type Tool } from "./bar-tools.ts";
import css from "./bar.module.css";
import { guideStage } from "./guide.ts";
import { CODE_BESIDE_FROM, type Measures } from "./measures.ts";
import { FAULT_MESSAGES } from "../../../stage/fault-messages.ts";

const GuideButton = lazyPanel(() => import("./guide-button.tsx"));
const CrashBeforeCopyButton = lazyPanel(() => import("../before-copy/button.tsx"));
const StagedRaftButtons = lazyPanel(() => import("../staged/raft-buttons.tsx"));
export const RequestButtons = firstPanel(() => import("../request-buttons.tsx"));
const LoseSiteButtons = lazyPanel(() => import("../sites/lose-buttons.tsx"));
const Bands = lazyPanel(() => import("./bands.tsx"));

function offerButton(offer: MomentOffer, form: NameForm): ReactNode {
  if (typeof offer === "number") return <RepairButton key={offer} place={offer} form={form} />;
  if (offer === "staleWrite") return <RequestButtons key={offer} tool={offer} />;
  return offer === "guide" ? <GuideButton key={offer} /> : <CrashBeforeCopyButton key={offer} />;
}

/** What the page around the picture adds to the bar, or leaves out. */
export interface BarParts {
  readonly isEmbed?: boolean;
  readonly canAct?: boolean;
  /** Takes the place of the playback controls. */
  readonly transport?: ReactNode;
  readonly hasTimeline?: boolean;
  /** Stands at the timeline's end. */
  readonly branches?: ReactNode;
  /** Stands among the faults. */
  readonly incidents?: ReactNode;
  /** Stands under "More controls". */
  readonly more?: ReactNode;
}

interface Props extends BarParts {
  readonly measures: Measures;
  readonly width: number;
}

export const Bar = memo(function Bar(props: Props) {
  const { measures, width, isEmbed = false, canAct = true, transport, hasTimeline = true, branches, more } = props;
  const { faults } = useMessages(FAULT_MESSAGES);
  const { offered } = useMessages(CONTROL_MESSAGES);
  const steps = useRunState(isStepping);
  // Parts that the first picture can do without must not delay the engine's download.
  const isStarting = useRunState(awaitsEngine);
  // An exercise may never have a leader, and its user goes back to choose another candidate.
  const isExercise = useRunState(({ spec }) => spec.config.initialLogs !== undefined);
  const started = (useStarted() || isExercise) && !isStarting;
  const repairs = useRunState((state) => offeredRepairs(state).length);
  const isLock = useView(({ lab }) => lab !== null && hasLock(lab));
  const hasSites = useView(({ topology }) => topology.sites.length > 0);
  const isPlain = !useRunState(showsLayers);
  const needs = {
    width,
    isStepping: steps,
    hasLock: isLock,
    hasTerminals: useView(({ lab }) => lab === null),
    hasRegister: useView(({ register }) => register !== null),
    isPlain,
    hasIncidents: Boolean(props.incidents),
    isLeaderless: useView(leaderKind) === "none",
    isEmbed,
    hasOwnRow: measures.kind === "tablet",
  };
  const { row, menu } = placeTools(needs);
  const wasLucky = useView(hasSurvivedByLuck) && !isPlain;
  const guide = useRunState(guideStage);
  const hasStaleLeader = useView(staleLeaderToWrite) !== null;
  const offers = placeOffers(needs, repairs, isPlain ? null : guide, wasLucky, hasStaleLeader);
  const isTight = width < AMPLE_FROM;
  const keepsSteps = needs.hasRegister || isPlain;
  const hasStepsInMenu = isTight && !keepsSteps && transport === undefined;
  const hasOffers = canAct && !isStarting && offers.row.length > 0;
  // On a phone, a plain view's step buttons leave no room for the branches.
  const isCrowded = (isTight && hasOffers) || (isPlain && measures.kind === "phone");
  const toolRow = useRef<HTMLDivElement>(null);
  // An offer vanishes once it is taken, and the keyboard's focus with it. After a mouse click, Space must still pause.
  const keepFocus = useCallback(
    (group: HTMLElement | null) => () => {
      if (group?.querySelector(":focus-visible")) toolRow.current?.querySelector("button")?.focus();
    },
    [],
  );
  const tools: Record<Tool, ReactNode> = {
    write: <RequestButtons key="write" tool="write" />,
    read: <RequestButtons key="read" tool="read" />,
    crash: <CrashButton key="crash" isPrimary={repairs === 0 && !isPlain && !isExercise} />,
    pause: <PauseButton key="pause" />,
    partition: <PartitionButton key="partition" />,
    stepBack: <StepBackButton key="back" />,
    stepThrough: <StepThroughButton key="step" />,
    incidents: <Fragment key="incidents">{props.incidents}</Fragment>,
    code: <CodeButton key="code" byDefault={steps && width >= CODE_BESIDE_FROM} />,
  };
  return (
    <div
      className={css["bar"]}
      style={{ minHeight: canAct ? rem(measures.bar) : undefined }}
      data-kind={measures.kind}
      data-stepping={flag(steps)}
      data-tight={flag(isTight)}
      data-keeps-steps={flag(keepsSteps)}
      data-control=""
    >
      <Notices />
      {(canAct || more || hasStepsInMenu) && (
        <div ref={toolRow} className={css["tools"]} role="group" aria-label={faults}>
          {canAct && row.map((tool) => tools[tool])}
          <More>
            {canAct && hasSites && <LoseSiteButtons />}
            {canAct && isLock && !isPlain && !wasLucky && <CrashBeforeCopyButton />}
            {canAct && needs.hasRegister && <StagedRaftButtons />}
            {canAct && offers.menu.map((offer) => offerButton(offer, "title"))}
            {canAct && menu.map((tool) => tools[tool])}
            {hasStepsInMenu && <StepButtons />}
            {isCrowded && branches}
            {more}
          </More>
        </div>
      )}
      <div className={css["time"]}>
        {transport ?? <Transport hasSteps={!hasStepsInMenu} />}
        {hasTimeline && started && (
          <WhileLoading value={<div className={css["bands"]} />}>
            <Bands />
          </WhileLoading>
        )}
        <div className={css["branches"]}>{started && !isCrowded && branches}</div>
        {hasOffers && (
          <div ref={keepFocus} className={css["tools"]} role="group" aria-label={offered} data-offers="">
            {offers.row.map((offer) => offerButton(offer, isTight ? "disc" : "short"))}
          </div>
        )}
      </div>
    </div>
  );
});
