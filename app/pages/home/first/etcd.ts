/** The first picture of the etcd sandbox's plain view. The page's head requests all that this imports at once, so no part waits for another. */
import opening from "virtual:stories/opening/etcd";
import "../../sandbox/etcd-page.tsx";
import "../../sandbox/etcd-plain.tsx";
import "../../../views/live/console/console-panel.tsx";

export default opening;
