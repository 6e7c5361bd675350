/** The variants of the Kubernetes Lease election. */
import { anyProgram } from "../../program.ts";
import { believing } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import { requestTimeout, responseIn } from "./elector.ts";
import { decisionStep, PUBLISHED } from "./published.ts";

/** OnStoppedLeading only logs, and the work ignores its cancelled context. */
const CARRIES_ON = variantOf(PUBLISHED, {
  id: "kube-lease-carries-on",
  steps: {
    stopped: decisionStep(({ held }) => ({ to: null, set: held > 0 ? { state: "done" } : { run: "returned" } })),
  },
});

/** Uses leaseTransitions as a fencing token. client-go does not expose it, so a new leader reads its Lease again. */
const FENCED = variantOf(PUBLISHED, {
  id: "kube-lease-fenced",
  steps: {
    lead: {
      act: (l) => ({ do: "call", request: { method: "GET", name: l.params.lock }, timeout: requestTimeout(l) }),
      then: ({ identity, params }, got, here) => {
        const { holderIdentity, leaseTransitions = 0 } = responseIn(got).lease?.spec ?? {};
        if (holderIdentity !== identity) return { to: "cancel" };
        return { to: "work", set: believing(here, params, String(leaseTransitions)) };
      },
    },
  },
});

export const PROGRAMS = [PUBLISHED, CARRIES_ON, FENCED].map((program) => anyProgram(program));
