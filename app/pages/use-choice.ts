import { useCallback, useState } from "react";
import { useWorld } from "../store/use.ts";

/** The panel that was last asked for. Its tab is the open one. */
export interface Choice {
  readonly id: string | undefined;
  /** `hand`: at its own tab or title, so it is in sight. `page`: by a button elsewhere. */
  readonly by: "hand" | "page" | "link";
  /** What was folded and unfolded, by id. */
  readonly open: Readonly<Record<string, boolean>>;
}

export type Choose = (id: string | undefined, by: Choice["by"], open?: Choice["open"]) => void;

export function useChoice(): readonly [Choice, Choose] {
  const [choice, setChoice] = useState<Choice>({ id: undefined, by: "hand", open: {} });
  const choose = useCallback<Choose>(
    (id, by, open = id === undefined ? {} : { [id]: true }) =>
      setChoice((before) => ({ id, by, open: { ...before.open, ...open } })),
    [],
  );
  const linked = useWorld((world) => world.linkTab);
  const [heeded, setHeeded] = useState<typeof linked>();
  if (heeded !== linked) {
    setHeeded(linked);
    choose(linked?.id, "link");
  }
  return [choice, choose];
}
