import { useEffect, useMemo, useState } from "react";
import { throttle } from "./paced.ts";

/** Follows `value`, but changes at most once every `ms`. */
export function useThrottled<T>(value: T, ms: number): T {
  const [shown, setShown] = useState(value);
  const write = useMemo(() => throttle(ms, (latest: T) => setShown(() => latest)), [ms]);
  useEffect(() => write.call(value), [write, value]);
  useEffect(() => write.cancel, [write]);
  return shown;
}
