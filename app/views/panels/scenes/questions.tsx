/** What follows from the present scene: why it came so, and how it would have gone without the last fault. */
import type { RunScene } from "../../../../engine/index.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { WhyButton } from "../../why-button/why-button.tsx";
import css from "./scenes.module.css";
import { useTell } from "./use-scenes.ts";

/** How many scenes back a fault still gets a "What if" button. */
const RECENT = 12;

/** @param scenes up to the present one */
export function Questions({ scenes }: { readonly scenes: readonly RunScene[] }) {
  const player = usePlayer();
  const tell = useTell();
  const recent = scenes.slice(-RECENT).map((scene) => ({ ...scene, ...tell(scene) }));
  const fault = recent.findLast(({ whatIf }) => whatIf !== undefined);
  const last = recent.at(-1);
  return (
    <div className={css["links"]}>
      {last?.why === undefined ? null : (
        <WhyButton question={{ about: "event", event: last.event, at: last.at }}>{last.why}</WhyButton>
      )}
      {fault?.whatIf === undefined ? null : (
        <button type="button" onClick={() => void player.whatIf(fault.at)}>
          {fault.whatIf}
        </button>
      )}
    </div>
  );
}
