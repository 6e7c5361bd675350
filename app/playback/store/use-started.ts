import { useState } from "react";
import { hasStarted } from "./selectors.ts";
import { useView } from "./use.ts";

/** Like `hasStarted`, but it stays true after the user seeks back to before the first leader. */
export function useStarted(): boolean {
  const now = useView(hasStarted);
  const [ever, setEver] = useState(now);
  if (now && !ever) setEver(true);
  return now || ever;
}
