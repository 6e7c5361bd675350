/**
 * Leader election as in kube-controller-manager: a process that stops leading exits. The same attempt steps run in a
 * candidate's main thread and in a leader's `renew` thread, which runs alongside the work.
 */
import { type ApiRequest, NAMESPACE } from "../../../systems/kubernetes/core/api.ts";
import type { ActionResult, StepContext, Label, Program, ProgramStep, StepTransition } from "../../program.ts";
import { believing, workSteps } from "../../steps/work.ts";
import {
  afterReading,
  requestAction,
  type Elector,
  successorRecord,
  isLeader,
  isValid,
  JITTER_FACTOR,
  newElector,
  newRecord,
  responseIn,
  roundEnd,
  settingsOf,
  updateAction,
} from "./elector.ts";

type Steps = Readonly<Record<Label, ProgramStep<Elector, ApiRequest>>>;

export const decisionStep = (
  then: (l: Elector, here: StepContext) => StepTransition<Elector>,
): ProgramStep<Elector, ApiRequest> => ({
  act: () => ({ do: "decide" }),
  then: (l, _got, here) => then(l, here),
});

const getAction = (l: Elector, here: StepContext) => requestAction(l, here, { method: "GET", name: l.params.lock });
const afterFailure = ({ roundAt }: Elector): Label => (roundAt === null ? "pause" : "retry");

/** @param failed the transition if the write did not succeed */
function afterWriting(
  l: Elector,
  got: ActionResult,
  { mono }: StepContext,
  failed: StepTransition<Elector>,
): StepTransition<Elector> {
  const { lease, message = l.error } = responseIn(got);
  if (lease === undefined) return { ...failed, set: { ...failed.set, error: message } };
  const set = { lease, observed: lease.spec, observedAt: mono, error: null };
  return l.roundAt === null ? { to: "lead", set, start: ["renew"] } : { to: "rest", set };
}

/** Run returns. It releases the Lease first, even if leadership was lost, and only then cancels the work. */
function stopLeading({ params }: Elector, { mono }: StepContext): StepTransition<Elector> {
  return { to: settingsOf(params).releaseOnCancel ? "release-get" : "stopped", set: { roundAt: mono, run: "leaving" } };
}

/** tryAcquireOrRenew */
const TRY: Steps = {
  try: decisionStep((l, here) => {
    const set = { triedAt: here.mono, record: newRecord(l, here) };
    const trying = { ...l, ...set };
    if (!isLeader(l) || !isValid(trying)) return { to: "get", set };
    return { to: "renew", set: { ...set, record: successorRecord(trying, l.observed) } };
  }),
  renew: {
    act: (l, here) => updateAction(l, here, l.record),
    then: (l, got, here) => afterWriting(l, got, here, { to: "get" }),
  },
  get: {
    act: getAction,
    then: (l, got, here) => {
      const { code, lease, message = l.error } = responseIn(got);
      if (lease !== undefined) return { to: "judge", set: afterReading(l, lease, here) };
      return code === 404 ? { to: "create" } : { to: afterFailure(l), set: { error: message } };
    },
  },
  create: {
    act: (l, here) =>
      requestAction(l, here, {
        method: "POST",
        lease: { metadata: { name: l.params.lock, namespace: NAMESPACE }, spec: l.record },
      }),
    then: (l, got, here) => afterWriting(l, got, here, { to: afterFailure(l), set: { lease: null } }),
  },
  judge: decisionStep((l) => {
    const isTaken = (l.lease?.spec.holderIdentity ?? "") !== "" && isValid(l) && !isLeader(l);
    if (!isTaken) return { to: "update" };
    return { to: afterFailure(l), set: l.roundAt === null ? { state: "waiting" } : {} };
  }),
  update: {
    act: (l, here) => updateAction(l, here, successorRecord(l, l.lease?.spec)),
    then: (l, got, here) => afterWriting(l, got, here, { to: afterFailure(l) }),
  },
};

/** A leader that reads another holder's name keeps retrying, and keeps leading, until RenewDeadline. */
const RENEW: Steps = {
  round: decisionStep((_l, { mono }) => ({ to: "try", set: { roundAt: mono } })),
  retry: {
    act: (l) => {
      const sinceTick = (l.triedAt - (l.roundAt ?? 0)) % l.params.retry;
      return { do: "sleep", until: Math.min(l.triedAt - sinceTick + l.params.retry, roundEnd(l)) };
    },
    then: (l, _got, here) => (here.mono < roundEnd(l) ? { to: "try" } : stopLeading(l, here)),
  },
  rest: {
    act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.retry }),
    then: () => ({ to: "round" }),
  },
};

/** Leadership is decided from the record observed earlier, not from the one read here. */
const RELEASE: Steps = {
  "release-get": {
    act: getAction,
    then: (l, got) => {
      const { lease } = responseIn(got);
      return lease !== undefined && isLeader(l) ? { to: "release", set: { lease } } : { to: "stopped" };
    },
  },
  release: {
    act: (l, here) => {
      const leaseTransitions = l.lease?.spec.leaseTransitions ?? 0;
      return updateAction(l, here, {
        ...newRecord(l, here),
        holderIdentity: "",
        leaseDurationSeconds: 1,
        leaseTransitions,
      });
    },
    then: (l, got) => ({ to: "stopped", set: { lease: responseIn(got).lease ?? l.lease } }),
  },
};

export const PUBLISHED: Program<Elector, ApiRequest> = {
  id: "kube-lease-published",
  threads: { main: "try", renew: "round" },
  begin: newElector,
  variables: ({ identity, lease, error }) => ({
    identity,
    holderIdentity: lease?.spec.holderIdentity || null,
    resourceVersion: lease?.metadata.resourceVersion ?? null,
    leaseTransitions: lease?.spec.leaseTransitions?.toString() ?? null,
    error,
  }),
  steps: {
    ...TRY,
    pause: {
      act: ({ params: { retry } }, { mono, rng }) => ({
        do: "sleep",
        until: mono + rng.between(retry, Math.ceil((1 + JITTER_FACTOR) * retry)),
      }),
      then: () => ({ to: "try" }),
    },
    lead: decisionStep(({ params }, here) => ({ to: "work", set: believing(here, params, null) })),
    ...workSteps<Elector, ApiRequest>({ done: "cancel", lost: "cancel" }),
    cancel: decisionStep((l, here) => {
      if (l.run === "running") return { ...stopLeading(l, here), stop: ["renew"] };
      return { to: l.run === "returned" ? "stopped" : null };
    }),
    ...RENEW,
    ...RELEASE,
    stopped: decisionStep(({ held }) => ({
      to: null,
      set: { believes: false, state: held > 0 ? "done" : "gave-up" },
      stop: ["main"],
    })),
  },
};
