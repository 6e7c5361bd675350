import { useEffect, useState } from "react";

/**
 * The result or error of an async function. Undefined while it is pending.
 * @param key the function is called again when it or this value changes
 */
export function useAsync<Result>(load: () => Promise<Result>, key?: unknown): Result | Error | undefined {
  const [last, setLast] = useState<{
    readonly load: unknown;
    readonly key: unknown;
    readonly result: Result | Error;
  }>();
  useEffect(() => {
    let isWanted = true;
    void load()
      .catch((error: unknown) => (error instanceof Error ? error : new Error(String(error))))
      .then((result) => isWanted && setLast({ load, key, result }));
    return () => {
      isWanted = false;
    };
  }, [load, key]);
  return last?.load === load && last.key === key ? last.result : undefined;
}
