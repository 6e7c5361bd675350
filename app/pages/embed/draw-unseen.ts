/**
 * A browser prints at once, and cannot wait for an engine. So an embed that is out of view draws its run in advance.
 * Such embeds take turns, and use no slot, so that they never stop a run that the reader is playing.
 */
import { yieldToEventLoop } from "../../playback/engine/engine.ts";
import { framesOfPage, isQuiet, sleepMs } from "./engine-slot.ts";

const ASK_MESSAGE = "lockstep:may I draw";
const WAIT_MESSAGE = "lockstep:wait";
/** A frame takes its turn if no other has objected for this long. */
const OBJECTION_MS = 250;

let isDrawing = false;

export const isDrawingUnseen = (): boolean => isDrawing;

/** Calls `draw` when it is this frame's turn, unless the frame has been `seen` by then. */
export async function drawUnseen(seen: Promise<void>, draw: () => Promise<void>): Promise<void> {
  let mustWait = false;
  const onMessage = ({ data, source }: MessageEvent): void => {
    if (data === WAIT_MESSAGE) mustWait = true;
    if (data !== ASK_MESSAGE) return;
    const [frames, other] = [framesOfPage(), source as Window | null];
    if (other !== null && (isDrawing || frames.indexOf(window) < frames.indexOf(other)))
      other.postMessage(WAIT_MESSAGE, "*");
  };
  addEventListener("message", onMessage);
  try {
    do {
      mustWait = false;
      for (const frame of framesOfPage()) frame.postMessage(ASK_MESSAGE, "*");
      // On a busy thread, a timer that started at once could fire before the other frames have read the question.
      const objections = yieldToEventLoop().then(() => sleepMs(OBJECTION_MS));
      if (await Promise.race([seen.then(() => true), objections])) return;
    } while (mustWait || !isQuiet());
    isDrawing = true;
    await draw();
  } finally {
    isDrawing = false;
    removeEventListener("message", onMessage);
  }
}
