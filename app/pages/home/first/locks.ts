/** The lock sandbox's first picture. The page's head requests all that this imports at once, so no part waits for another. */
import opening from "virtual:stories/opening/locks";
import "../../../views/live/lock/stage.tsx";
import { LockStage } from "../../sandbox/lab-page.tsx";

export const PANELS = [LockStage];

export default opening;
