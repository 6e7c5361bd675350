import type { ViolationView } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { originOf } from "../../playback/store/origin.ts";
import { useWorld } from "../../playback/store/use.ts";
import { Button } from "../../shared/ui/button.tsx";

/** A button that seeks to the event that violated an invariant. */
export function ViolationJump({ violation }: { readonly violation: ViolationView }) {
  const { text, seconds } = useLanguage();
  const origin = useWorld(originOf);
  const player = usePlayer();
  const go = (): void => {
    player.pause();
    void player.seek(violation.at);
  };
  return (
    <Button onClick={go}>{text("rules.jump", { event: violation.event, time: seconds(violation.at - origin) })}</Button>
  );
}
