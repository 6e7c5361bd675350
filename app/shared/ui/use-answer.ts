import { useEffect, useState } from "react";

/** What `ask` gives or throws; undefined until then, and again whenever `ask` is another function. */
export function useAnswer<Answer>(ask: () => Promise<Answer>): Answer | Error | undefined {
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
