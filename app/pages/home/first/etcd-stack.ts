/** The etcd sandbox's first picture. The page's head requests all that this imports at once, so no part waits for another. */
import opening from "virtual:stories/opening/etcd-stack";
import "../../sandbox/etcd-page.tsx";
import "../../../views/live/stack/terminals/stack.tsx";
import { TerminalStack } from "../../../views/live/stack/layers.tsx";
import { EtcdPage } from "../../sandbox/start.tsx";

export const PANELS = [EtcdPage, TerminalStack];

export default opening;
