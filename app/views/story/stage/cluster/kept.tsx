import { useReplayState } from "../../../../playback/replay/use.ts";
import { Calls } from "./calls.tsx";
import { Console } from "./console.tsx";
import css from "./kept.module.css";
import { Logs } from "./logs.tsx";
import { History, Lease, Way } from "./store.tsx";

/** Beside the servers of a run without programs: what was asked of them, and what they keep. */
export function Kept() {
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
      {store.leases.length > 0 ? <Lease /> : store.changes.length > 1 ? <History /> : <Way />}
    </div>
  );
}
