import { useTelling } from "../../use.ts";
import { Logs } from "./logs.tsx";

/** Beside the servers of a run without programs: what they keep. */
export function Kept() {
  const { calls } = useTelling(({ film }) => film);
  return calls === undefined ? null : <Logs />;
}
