import "../../../shared/ui/css.ts";
import { useRoom } from "../../picture/paint/use-room.ts";
import css from "./fitted-stage.module.css";
import { Stage } from "./stage.tsx";

/** In rem: the least room in which the stage's parts do not overlap, and the room from which they would drift apart. */
const LEAST = { width: 52, height: 24 };
const AMPLE = { width: 60, height: 26 };
/** Beyond this, a client's words would be larger than the headline. */
const SCALE_MAX = 1.25;

/** A stage that is scaled up or down to fill its room. On a narrow screen it reflows, and shrinks only if it must. */
export function FittedStage() {
  const [measure, room] = useRoom();
  const [measureContent, content] = useRoom();
  const shrink = Math.min(1, room.height / content.height);
  const share = ({ width, height }: typeof room): number => Math.min(room.width / width, room.height / height);
  const fit = Math.min(SCALE_MAX, share(LEAST), Math.max(1, share(AMPLE)));
  return (
    <div ref={measure} className={css["room"]}>
      <div ref={measureContent} className={css["fitted"]} style={{ "--fit": fit || 1, "--shrink": shrink || 1 }}>
        <Stage />
      </div>
    </div>
  );
}
