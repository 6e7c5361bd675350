/** Reads the shared counter, works, and writes it plus one. It takes no lock, and never believes that it has one. */
import { anyProgram, type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";

interface Locals extends CommonLocals {
  readonly params: LockParams;
  /** The value that the client has read, and afterwards the one that it has written. */
  readonly n: number | null;
}

const PUBLISHED: Program<Locals, object> = {
  id: "no-lock-published",
  threads: { main: "read" },
  begin: (params) => ({ ...NEW_LOCALS, state: "working", params, n: null }),
  variables: ({ n }) => ({ n: n?.toString() ?? null }),
  steps: {
    read: {
      act: () => ({ do: "read", token: null }),
      then: (_l, got) => (got.type === "written" ? { to: "compute", set: { n: Number(got.value) } } : { to: "read" }),
    },
    compute: {
      act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.work }),
      then: () => ({ to: "write" }),
    },
    write: {
      act: ({ n }) => ({ do: "write", value: String(Number(n) + 1), token: null }),
      then: ({ n }) => ({ to: null, set: { state: "done", n: Number(n) + 1 } }),
    },
  },
};

export const PROGRAMS = [anyProgram(PUBLISHED)];
