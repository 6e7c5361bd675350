/** The frame's one engine. Nothing of it is unpacked before the first call. */
import { keepSeat, takeSeat } from "./engine-slot.ts";
import { Sleeper } from "./idle-engine.ts";
import { useFrame } from "./state.ts";

/** While it starts, frames that can wait do. */
const SAY_AGAIN_MS = 150;

export const engine = new Sleeper(async () => {
  const [{ connectProgram }, program] = await Promise.all([
    import("../../playback/engine/connect-program.ts"),
    import("virtual:worker-program-systems"),
  ]);
  await takeSeat();
  const saying = setInterval(keepSeat, SAY_AGAIN_MS);
  const started = await connectProgram("systems", program.default).finally(() => clearInterval(saying));
  useFrame.setState({ workersBlocked: started.inPageBecause !== null });
  return started;
});
