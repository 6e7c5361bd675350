/** The embed's engine. Its code is not unpacked until the first call. */
import { startEngineFor } from "../../playback/engine/loader.ts";
import { isDrawingUnseen } from "./draw-unseen.ts";
import { claimSlot, takeSlot } from "./engine-slot.ts";
import { IdleEngine } from "./idle-engine.ts";
import { useFrame } from "./state.ts";

/** The claim to a slot is repeated while the engine starts, so that other frames keep waiting. */
const ANNOUNCE_MS = 150;

let onlySystems: readonly string[] | undefined;

export const engine = new IdleEngine(async () => {
  const needsSlot = !isDrawingUnseen();
  if (needsSlot) await takeSlot();
  const announceTimer = needsSlot ? setInterval(claimSlot, ANNOUNCE_MS) : undefined;
  const started = await startEngineFor(onlySystems).finally(() => clearInterval(announceTimer));
  useFrame.setState({ workersBlocked: started.inPageBecause !== null });
  return started;
});

/** Spares the reader the download of other systems. Content that is already shown may need them, so then it does not. */
export function limitEngineTo(systems: readonly string[]): void {
  if (useFrame.getState().show === null) onlySystems = systems;
}

/** The next call starts an engine with all systems. */
export async function liftEngineLimit(): Promise<void> {
  if (onlySystems === undefined) return;
  onlySystems = undefined;
  await engine.sleep();
}
