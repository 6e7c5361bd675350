import { useEffect, useRef } from "react";
import { SECOND } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { shownTimeOf } from "../../../playback/live/lab-run.ts";
import { stepBy } from "../../../playback/live/line-steps.ts";
import { onRefresh } from "../../../playback/live/refresh.ts";
import { runAgain } from "../../../playback/live/run-again.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import {
  awaitsEngine,
  hasStoppedItself,
  inPast,
  isStepping,
  originOf,
  stepKey,
} from "../../../playback/store/selectors.ts";
import { type Speed, SPEEDS } from "../../../shared/speed.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Masked, Select } from "../../../shared/ui/select.tsx";
import { Icon } from "../../../shared/ui/icon.tsx";
import { writeText } from "../../../shared/ui/write-text.ts";
import { TIMELINE_MESSAGES } from "./messages.ts";
import { useStepKind } from "./step-kinds.tsx";
import css from "./transport.module.css";

const FRACTIONS: Readonly<Record<string, string>> = { 0.001: "1/1000", 0.01: "1/100", 0.0333: "1/30", 0.1: "1/10" };

/** The playback controls: play, pause, step and speed, with the current time. */
export function Transport({ hasSteps }: { readonly hasSteps: boolean }) {
  const messages = useMessages(TIMELINE_MESSAGES);
  const player = usePlayer();
  const playing = useRunState((state) => state.playing);
  const speed = useRunState((state) => state.speed);
  const open = useRunState((state) => state.status === "open");
  const speedChange = useRunState((state) => (state.playing ? state.speedChange : null));
  const past = useRunState((state) => inPast(state) && !isStepping(state));
  const hasStopped = useRunState(hasStoppedItself);
  const isStarting = useRunState(awaitsEngine);
  const speedText = (value: Speed): string =>
    typeof value === "string" ? messages.speedName[value] : messages.speedTimes(FRACTIONS[value] ?? value);
  const pace = speedChange === null || past ? null : messages.speedChange[speedChange];
  const choice = (
    <Select
      bare
      label={messages.speed}
      value={String(speed)}
      options={SPEEDS.map((value) => ({ value: String(value), text: speedText(value) }))}
      onChange={(value) => player.setSpeed(speedNamed(value))}
    />
  );
  return (
    <section className={css["transport"]} aria-label={messages.label}>
      <Button
        square
        disabled={!open}
        aria-label={playing ? messages.pause : messages.play}
        onClick={() => player.toggle()}
      >
        <Icon name={playing ? "pause" : "play"} />
      </Button>
      {hasSteps && <StepButtons isInRow />}
      <div className={css["time"]} data-paced={pace === null ? undefined : ""}>
        <Clock />
        <Masked text={pace ?? speedText(speed)}>{choice}</Masked>
      </div>
      {hasStopped ? (
        <Button data-shortcut="" onClick={() => void runAgain(player)}>
          {messages.again}
        </Button>
      ) : (
        past && <PresentButton />
      )}
      {isStarting && (
        <span role="status" className={css["starting"]}>
          {messages.starting}
        </span>
      )}
    </section>
  );
}

/** In the row of playback controls they are icons, and in a list they show their names. */
export function StepButtons({ isInRow = false }: { readonly isInRow?: boolean }) {
  const { text } = useLanguage();
  const messages = useMessages(TIMELINE_MESSAGES);
  const player = usePlayer();
  const open = useRunState((state) => state.status === "open");
  const kind = useStepKind();
  return (["back", "forward"] as const).map((direction) => {
    const name = messages[direction](text(`transport.step.${stepKey(kind)}`));
    return (
      <Button
        key={direction}
        square={isInRow}
        disabled={!open}
        aria-label={name}
        onClick={() => void stepBy(player, kind, direction)}
      >
        {isInRow ? <Icon name={direction} /> : name}
      </Button>
    );
  });
}

function speedNamed(value: string): Speed {
  return SPEEDS.find((speed) => String(speed) === value) ?? 0.1;
}

function PresentButton() {
  const messages = useMessages(TIMELINE_MESSAGES);
  const player = usePlayer();
  const head = useRunState((state) => state.headAt);
  return (
    <button type="button" className={css["present"]} data-shortcut="" onClick={() => void player.seek(head)}>
      {messages.present}
    </button>
  );
}

function Clock() {
  const language = useLanguage();
  const messages = useMessages(TIMELINE_MESSAGES);
  const origin = useRunState(originOf);
  const player = usePlayer();
  const shown = useRef<HTMLOutputElement>(null);
  const playing = useRunState((state) => state.playing);
  // During playback the time changes together with the page's other text, so that both share one layout.
  useEffect(() => {
    const write = (): void => {
      const at = shownTimeOf(readRunState(player.runId));
      if (shown.current !== null) writeText(shown.current, language.number((at - origin) / SECOND, 3));
    };
    write();
    return playing ? onRefresh(write) : player.onFrame(write);
  }, [player, language, origin, playing]);
  return (
    <span className={css["clock"]}>
      <output ref={shown} aria-label={messages.time} aria-live="off">
        {language.number(0, 3)}
      </output>{" "}
      {language.lang === "en" ? "s" : "秒"}
    </span>
  );
}
