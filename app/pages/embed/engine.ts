/** The embed's engine. Its code is not unpacked until the first call. */
import { startEngineFor } from "../../playback/engine/loader.ts";
import { isDrawingUnseen } from "./draw-unseen.ts";
import { claimSlot, takeSlot } from "./engine-slot.ts";
import { IdleEngine } from "./idle-engine.ts";
import { useFrame } from "./state.ts";

/** The claim to a slot is repeated while the engine starts, so that other frames keep waiting. */
const ANNOUNCE_MS = 150;

export const engine = new IdleEngine(async (systems) => {
  const needsSlot = !isDrawingUnseen();
  if (needsSlot) await takeSlot();
  const announceTimer = needsSlot ? setInterval(claimSlot, ANNOUNCE_MS) : undefined;
  const started = await startEngineFor(systems).finally(() => clearInterval(announceTimer));
  useFrame.setState({ workersBlocked: started.inPageBecause !== null });
  return started;
});
