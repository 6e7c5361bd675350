import { useEffect, useState } from "react";

/** The result or error of an async function. Undefined while it is pending, including after `ask` changes. */
export function useAsync<Answer>(ask: () => Promise<Answer>): Answer | Error | undefined {
  const [got, setGot] = useState<{ readonly ask: unknown; readonly answer: Answer | Error }>();
  useEffect(() => {
    let isWanted = true;
    void ask()
      .catch((error: unknown) => (error instanceof Error ? error : new Error(String(error))))
      .then((answer) => isWanted && setGot({ ask, answer }));
    return () => {
      isWanted = false;
    };
  }, [ask]);
  return got?.ask === ask ? got.answer : undefined;
}
