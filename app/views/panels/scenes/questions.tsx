/** The "Why?" button for the current scene, and the "What if" button for the last fault. */
import type { RunScene } from "../../../../engine/index.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { WhyButton } from "../../why-button/why-button.tsx";
import css from "./scenes.module.css";
import { useSceneText } from "./use-scenes.ts";

/** How many scenes back a fault still gets a "What if" button. */
const RECENT = 12;

/** @param scenes the scenes up to the current one */
export function Questions({ scenes }: { readonly scenes: readonly RunScene[] }) {
  const player = usePlayer();
  const describeScene = useSceneText();
  const recent = scenes.slice(-RECENT).map((scene) => ({ ...scene, ...describeScene(scene) }));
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
