/** The etcd sandbox's first picture. The page's head requests all that this imports at once, so no part waits for another. */
import opening from "virtual:stories/opening/etcd-stack";
import "../../sandbox/etcd-page.tsx";
import "../../../views/live/stack/etcd/terminals/stack.tsx";

export default opening;
