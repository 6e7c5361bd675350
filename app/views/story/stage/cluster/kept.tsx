import { useReplayState } from "../../../../playback/replay/use.ts";
import { Calls } from "./calls.tsx";
import { Console } from "./console.tsx";
import css from "./kept.module.css";
import { Logs } from "./logs.tsx";
import { History, Lease, PutProgress } from "./store.tsx";

/** The panel beside the servers in a story without lock clients. It shows requests and logs, or etcd's store. */
export function ClusterData() {
  const { calls, store } = useReplayState(({ replay }) => replay);
  if (store === undefined)
    return calls === undefined ? null : (
      <div className={css["kept"]}>
        <Calls />
        <Logs />
      </div>
    );
  return (
    <div className={css["kept"]} data-store="">
      <Console />
      {store.leases.length > 0 ? <Lease /> : store.changes.length > 1 ? <History /> : <PutProgress />}
    </div>
  );
}
