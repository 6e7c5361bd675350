/** The Raft sandbox's first picture. The page's head requests all that this imports at once, so no part waits for another. */
import opening from "virtual:stories/opening/raft";
import "../../sandbox/raft-page.tsx";
import "../../../views/live/stack/register/live-register.tsx";
import "../../../views/live/stack/request-buttons.tsx";
import { RegisterStack } from "../../../views/live/stack/layers.tsx";
import { RequestButtons } from "../../../views/live/stack/frame/bar.tsx";
import { RaftPage } from "../../sandbox/start.tsx";

export const PANELS = [RaftPage, RegisterStack, RequestButtons];

export default opening;
