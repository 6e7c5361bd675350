import { useEffect, useRef, useState } from "react";
import { SECOND, type StepKind } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../playback/live/use.ts";
import { inPast, originOf, playingOf, stepKey } from "../../playback/store/selectors.ts";
import { type Speed, SPEEDS } from "../../shared/speed.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Select } from "../../shared/ui/select.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { throttle } from "../../shared/ui/throttle.ts";
import { writeText } from "../../shared/ui/write-text.ts";
import css from "./transport.module.css";

const STEPS: readonly StepKind[] = ["event", "message", "role"];
const LAB_STEPS: readonly StepKind[] = [...STEPS, "lock", "step:*"];

const FRACTIONS: Readonly<Record<string, string>> = { 0.001: "1/1000", 0.01: "1/100", 0.0333: "1/30", 0.1: "1/10" };

/** The playback controls: play, pause, step and speed, with the current time and the seed. */
export function Transport() {
  const { text } = useLanguage();
  const player = usePlayer();
  const playing = useRunState(playingOf);
  const speed = useRunState((state) => state.speed);
  const open = useRunState((state) => state.status === "open");
  const speedChange = useRunState((state) => (state.playing ? state.speedChange : null));
  const past = useRunState(inPast);
  const seed = useRunState((state) => state.spec.seed);
  const steps = useView((view) => view.lab !== null) ? LAB_STEPS : STEPS;
  const [kind, setKind] = useState<StepKind>("event");
  const stepName = (step: StepKind): string => text(`transport.step.${stepKey(step)}`);
  return (
    <section className={css["transport"]} aria-label={text("transport.label")}>
      <div className={css["row"]}>
        <Button
          square
          disabled={!open}
          aria-label={text("transport.back", { kind: stepName(kind) })}
          onClick={() => void player.stepBack(kind)}
        >
          <Icon name="back" />
        </Button>
        <Button
          look="solid"
          square
          disabled={!open}
          aria-label={text(playing ? "transport.pause" : "transport.play")}
          onClick={() => player.toggle()}
        >
          <Icon name={playing ? "pause" : "play"} />
        </Button>
        <Button
          square
          disabled={!open}
          aria-label={text("transport.forward", { kind: stepName(kind) })}
          onClick={() => void player.step(kind)}
        >
          <Icon name="forward" />
        </Button>
        <div className={css["speed"]}>
          <Select
            bare
            label={text("transport.speed")}
            value={String(speed)}
            options={SPEEDS.map((value) => ({
              value: String(value),
              text:
                typeof value === "string"
                  ? text(`transport.speed.${value}`)
                  : text("transport.speed.times", { speed: FRACTIONS[value] ?? value }),
            }))}
            onChange={(value) => player.setSpeed(speedNamed(value))}
          />
        </div>
      </div>
      <div className={css["row"]}>
        <Clock />
        {past ? (
          <PresentButton />
        ) : (
          <span className={css["seed"]}>
            {text("transport.virtual")} ·{" "}
            {speedChange === null ? text("transport.seed", { seed }) : text(`transport.speed-change.${speedChange}`)}
          </span>
        )}
      </div>
      <div className={css["steps"]} role="radiogroup" aria-label={text("transport.step")}>
        {/* The labels of lock steps load later, so a choice appears only once it has a label. */}
        {steps.filter(stepName).map((step) => (
          <label key={step}>
            <input type="radio" name="step" checked={kind === step} onChange={() => setKind(step)} />
            <span>{stepName(step)}</span>
          </label>
        ))}
      </div>
    </section>
  );
}

function speedNamed(value: string): Speed {
  return SPEEDS.find((speed) => String(speed) === value) ?? 0.1;
}

function PresentButton() {
  const { text } = useLanguage();
  const player = usePlayer();
  const head = useRunState((state) => state.headAt);
  return (
    <button type="button" className={css["present"]} onClick={() => void player.seek(head)}>
      {text("transport.present")}
    </button>
  );
}

/** Faster updates are unreadable, and each one costs a layout. */
const READABLE_MS = 110;

function Clock() {
  const language = useLanguage();
  const origin = useRunState(originOf);
  const player = usePlayer();
  const shown = useRef<HTMLOutputElement>(null);
  useEffect(() => {
    const write = throttle(READABLE_MS, (now: number) => {
      if (shown.current !== null) writeText(shown.current, language.number((now - origin) / SECOND, 3));
    });
    let asked = -1;
    const off = player.onFrame((_view, now) => {
      // Skip an unchanged time, so that the throttle does not delay the next change.
      if (now === asked) return;
      asked = now;
      write.call(now);
    });
    return () => {
      off();
      write.cancel();
    };
  }, [player, language, origin]);
  return (
    <output ref={shown} className={css["now"]} aria-label={language.text("transport.time")} aria-live="off">
      {language.number(0, 3)}
    </output>
  );
}
