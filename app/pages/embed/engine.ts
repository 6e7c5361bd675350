/** The frame's one engine. Nothing of it is unpacked before the first call. */
import { startEngine } from "../../playback/engine/loader.ts";
import { keepSlot, takeSlot } from "./engine-slot.ts";
import { IdleEngine } from "./idle-engine.ts";
import { useFrame } from "./state.ts";

/** While it starts, frames that can wait do. */
const SAY_AGAIN_MS = 150;

export const engine = new IdleEngine(async () => {
  await takeSlot();
  const saying = setInterval(keepSlot, SAY_AGAIN_MS);
  const started = await startEngine().finally(() => clearInterval(saying));
  useFrame.setState({ workersBlocked: started.inPageBecause !== null });
  return started;
});
