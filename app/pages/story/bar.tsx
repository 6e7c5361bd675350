/** The bar under a story's stage, and the drawer that it opens. */
import { lazy, type ComponentType, type MouseEvent, Suspense, useRef, useState } from "react";
import { backMove, type Move, nextMove } from "../../playback/replay/moves.ts";
import { isTravelling } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import { Bands } from "../../views/story/controls/bands.tsx";
import { Faults } from "../../views/story/controls/faults.tsx";
import { type Steps, Transport } from "../../views/story/controls/transport.tsx";
import { Slider } from "../../views/story/timeline/playhead.tsx";
import { SceneMarks } from "../../views/story/timeline/scene-marks.tsx";
import { COURSE_MESSAGES, courseSteps, nextButton } from "../course/course.tsx";
import css from "./bar.module.css";
import { LoadFailed } from "./branches.tsx";
import type { DrawerProps } from "./drawer.tsx";
import { LESSON_MESSAGES } from "./messages.ts";
import { OtherWhy } from "./why.tsx";

const Drawer = lazy<ComponentType<DrawerProps>>(() => import("./drawer.tsx").catch(() => ({ default: LoadFailed })));

/** A phone's page scrolls, so the result of a step or a fault could be told above the screen. */
function showHeadline({ target }: MouseEvent): void {
  if (target instanceof Element && target.closest("[data-step], [role=group] button:not([aria-haspopup])"))
    document.querySelector("[data-scene]")?.scrollIntoView({ block: "nearest" });
}

/** @param place in the course, or 0 */
export function Bar({ place }: { readonly place: number }) {
  const strings = useStoryStrings();
  const [isOpen, setOpen] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setOpen(false);
    opener.current?.focus();
  };
  return (
    <section className={css["bar"]} aria-label={strings.time} onClickCapture={showHeadline}>
      <Transport steps={useSteps(place)} play={{ "aria-keyshortcuts": "Space" }} />
      <Bands>
        {(scale) => (
          <>
            <Slider steps={400} scale={scale} />
            <SceneMarks scale={scale} />
          </>
        )}
      </Bands>
      <Faults>
        <OtherWhy />
      </Faults>
      <Button ref={opener} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {LESSON_MESSAGES[strings.lang].allScenes}
      </Button>
      <Suspense>{isOpen && <Drawer onClose={close} />}</Suspense>
    </section>
  );
}

/** These moves give something up, so the second click of a double click must not make them. */
const DELIBERATE: readonly (Move["kind"] | undefined)[] = ["skip-question", "skip-turn", "rejoin", "rejoin-question"];

/** Back and Next move within the story, and at its ends within the course. */
function useSteps(place: number): Steps {
  const { lang, of } = useStoryStrings();
  const player = useReplayPlayback();
  // The playhead moves on every frame, but the moves change only with these.
  useReplayState(({ timeScale }) => timeScale);
  useReplayState((state) => `${state.scene} ${isTravelling(state)} ${nextMove(player)?.kind}`);
  const isBusy = useReplayState(({ pending }) => pending !== null);
  const messages = LESSON_MESSAGES[lang];
  const { back: backLabel, next: lead } = COURSE_MESSAGES[lang];
  const outer = courseSteps(place, lang);
  const back = backMove(player);
  const move = nextMove(player);
  const run = ({ detail }: MouseEvent): void => {
    if (!isBusy && !(detail > 1 && DELIBERATE.includes(move?.kind))) void move?.run();
  };
  const atEnd = place > 0 ? outer.next : nextButton(messages.end, messages.again, () => void player.open(0));
  const next =
    move === null
      ? atEnd
      : "title" in move
        ? nextButton(messages.leads[move.kind], of(move.title), run)
        : nextButton(lead, messages.detours[move.kind], run);
  return {
    back: back === null ? outer.back : { children: backLabel, onClick: () => void back() },
    // During a question, the choices are the buttons that stand out.
    next: { ...next, "aria-busy": isBusy, look: move?.kind === "skip-question" ? undefined : "solid" },
  };
}
