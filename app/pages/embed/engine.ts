/** The embed's engine. Its code is not unpacked until the first call. */
import { startEngine } from "../../playback/engine/loader.ts";
import { claimSlot, takeSlot } from "./engine-slot.ts";
import { IdleEngine } from "./idle-engine.ts";
import { useFrame } from "./state.ts";

/** The claim to a slot is repeated while the engine starts, so that other frames keep waiting. */
const ANNOUNCE_MS = 150;

export const engine = new IdleEngine(async () => {
  await takeSlot();
  const announceTimer = setInterval(claimSlot, ANNOUNCE_MS);
  const started = await startEngine().finally(() => clearInterval(announceTimer));
  useFrame.setState({ workersBlocked: started.inPageBecause !== null });
  return started;
});
