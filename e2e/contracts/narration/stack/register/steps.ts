/** The steps of the register's writes, reads and membership changes. */
import { REPLICATION_MESSAGES } from "../../../../../app/views/picture/systems/raft/step-text.ts";
import { distance, endOf } from "../../../../../app/views/picture/marks/geometry.ts";
import type { SceneContent } from "../../../../../app/views/picture/scene-content.ts";
import { trailOf } from "../../../../../app/views/picture/scene/trail-model.ts";
import { entryId, type Leg } from "../../../../../engine/index.ts";
import type { Claim } from "../agreement.ts";
import { leavesAt } from "../raft-record.ts";
import { CAUSE_STEP, isTrueCause, type RaftProgress, raftProgress, withRaftSteps } from "../raft-steps.ts";
import { idOf } from "../rule.ts";
import type { Shown } from "../shown.ts";
import { given, judgeSteps } from "../steps.ts";
import { nameOf, type RegisterTruth, type Request } from "./truth.ts";

interface Progress extends RaftProgress<RegisterTruth> {
  readonly request: Request | undefined;
  readonly hasConsulted: boolean;
  readonly isConfirmed: boolean;
}

/** A read's rounds, without those that its member dropped because it knew no leader. */
function roundsOf(truth: RegisterTruth, read: Request | undefined): string[] {
  const isBegun = (context: string): boolean =>
    truth.messages(({ body }) => body.type === "ReadIndex" && body.context === context).length > 0 ||
    truth.traced.some(({ event }) => event.type === "read-index-asked" && event.context === context);
  return [...(read?.rounds ?? [])].filter(isBegun);
}

function progressOf(truth: RegisterTruth, first: Leg | undefined): Progress {
  const { from, to, cause, start = Infinity } = first ?? {};
  const call = cause && "call" in cause ? Number(cause.call) : null;
  const request = truth.requests.find(
    ({ client, number, sent }) => client === from && number === call && sent && leavesAt(sent, start),
  );
  const entry = truth.entries.find((one) =>
    cause?.is === "membership" ? entryId(one) === first?.entry : one.request === request?.key,
  );
  const shared = raftProgress(truth, first, entry);
  const isAnswered = request?.response?.body.type === "answer";
  const rounds = roundsOf(truth, request);
  return {
    ...shared,
    request,
    hasConsulted:
      isAnswered ||
      shared.hasArrived((body, sent) => body.type === "ReadIndex" && rounds.includes(body.context) && sent.from === to),
    isConfirmed:
      isAnswered ||
      truth.traced.some(({ event }) => event.type === "read-index-confirmed" && event.context === rounds.at(-1)),
  };
}

const RULES = withRaftSteps<Progress>({
  exact: [
    [
      /(\w) sends (.+)/,
      ({ request, entry }, who, value) => given(request?.client === idOf(who) && request.value === value, !!entry),
    ],
    [/(n\d) appends “(.+)”/, ({ from, entry }, id, name) => given(id === from && nameOf(entry!) === name, true)],
    [
      /(\w) asks (n\d)/,
      ({ request }, who, id) =>
        given(request?.client === idOf(who) && request.sent?.to === id, !!request?.sent?.deliveredAt),
    ],
    [
      /(n\d) asks the leader/,
      ({ truth, to, hasConsulted, request }, id) =>
        given(id === to && (!!request?.sent?.deliveredAt || truth.member(id)?.role !== "leader"), hasConsulted),
    ],
    [/a majority confirms the leader|the leader asks a majority/, ({ isConfirmed }) => isConfirmed],
    [
      /(n\d) answers( alone, and asks no leader)?/,
      ({ request }, id, alone) =>
        given(request?.sent?.to === id && request.isSerializable === !!alone, request?.outcome === "done"),
    ],
  ],
  // The cause has a step of its own here, which is done before any timer runs out.
  early: [[CAUSE_STEP, (progress, text) => given(isTrueCause(progress, text), true)]],
  setbacks: [
    [
      /(\w)’s request (?:gets no further|reaches no log)/,
      ({ request, entry }, who) => request?.client === idOf(who) && !entry && request.outcome !== "done",
    ],
    [
      /(n\d) refuses (\w)’s request/,
      ({ request }, id, who) =>
        request?.client === idOf(who) && request.response?.from === id && request.response.body.type === "refused",
    ],
    [/the request waits at (n\d), which is paused/, ({ truth, entry }, id) => truth.paused.has(id) && !entry],
    [/(n\d) reaches no leader/, ({ to, hasConsulted }, id) => id === to && !hasConsulted],
    [/no majority confirms the leader/, ({ isConfirmed }) => !isConfirmed],
    [/no answer arrives|the read fails/, ({ request }) => request?.outcome !== "done"],
  ],
});

export function stepClaims({ steps, chain }: Pick<Shown, "steps" | "chain">, truth: RegisterTruth): Claim[] {
  const [first] = chain?.legs ?? [];
  // A catch-up also takes over the copies that were already on their way.
  const start = chain?.kind === "catch-up" ? Math.min(...chain.legs.map((leg) => leg.start)) : first?.start;
  return judgeSteps(steps, progressOf(truth, first && { ...first, start: start ?? first.start }), RULES);
}

/** A copy's line reaches its follower only if the copy can, and the line of a lost entry heads for a newer leader. */
export function copyLines(shown: SceneContent & Pick<Shown, "steps">, truth: RegisterTruth): Claim[] {
  const { chain, layout, steps, view } = shown;
  const isLost = steps.some(({ text }) => text === REPLICATION_MESSAGES.en.lost);
  return (trailOf(shown)?.lines ?? []).flatMap(({ id, path, strength }): Claim[] => {
    const { kind, from, to = "", start = 0 } = chain?.legs.find((leg) => leg.id === id) ?? {};
    if (kind !== "copy" || strength !== "failed") return [];
    const disc = layout.lanes[view.memberIds.findIndex((one) => one === to)]!.disc;
    const reaches = distance(endOf(path), disc) <= layout.radius;
    const copies = truth.messages((one) => one.from === from && one.to === to && leavesAt(one, start));
    const isNewerLeader = truth.traced.some(
      ({ process, event }) =>
        process === to && event.type === "role-changed" && event.role === "leader" && event.term > chain!.entry!.term,
    );
    const hasGotThere = !isLost && (truth.paused.has(to) || copies.some(({ deliveredAt }) => deliveredAt));
    return [
      [`the line of the failed copy to ${to} ${reaches ? "reaches it" : "ends early"}`, !reaches || hasGotThere],
      [`the line of the failed copy heads for ${to}`, !isLost || isNewerLeader],
    ];
  });
}
