/** The frame's one engine. Nothing of it is unpacked before the first call. */
import { keepSlot, takeSlot } from "./engine-slot.ts";
import { IdleEngine } from "./idle-engine.ts";
import { useFrame } from "./state.ts";

/** While it starts, frames that can wait do. */
const SAY_AGAIN_MS = 150;

export const engine = new IdleEngine(async () => {
  const [{ connectProgram }, program] = await Promise.all([
    import("../../playback/engine/connect-program.ts"),
    import("virtual:worker-program-systems"),
  ]);
  await takeSlot();
  const saying = setInterval(keepSlot, SAY_AGAIN_MS);
  const started = await connectProgram("systems", program.default).finally(() => clearInterval(saying));
  useFrame.setState({ workersBlocked: started.inPageBecause !== null });
  return started;
});
