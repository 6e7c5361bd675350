/** The steps of a chain. Its first leg only identifies the cause, and the trace says how far that has come. */
import { entryId, type Leg } from "../../../../engine/index.ts";
import type { Claim } from "../agreement.ts";
import { idOf, listed } from "../rule.ts";
import type { Shown } from "../shown.ts";
import { leavesAt, nameOf, type RegisterTruth, type Request, type Sent } from "./truth.ts";

/** A read's rounds, without those that its member dropped because it knew no leader. */
function roundsOf(truth: RegisterTruth, read: Request | undefined): string[] {
  const isBegun = (context: string): boolean =>
    truth.messages(({ body }) => body.type === "ReadIndex" && body.context === context).length > 0 ||
    truth.traced.some(({ event }) => event.type === "read-index-asked" && event.context === context);
  return [...(read?.rounds ?? [])].filter(isBegun);
}

function progressOf(truth: RegisterTruth, first: Leg | undefined) {
  const { from, to, cause, start = Infinity } = first ?? {};
  const call = cause && "call" in cause ? Number(cause.call) : null;
  const term = cause?.is === "campaign" ? cause.term : null;
  const request = truth.requests.find(
    ({ client, number, sent }) => client === from && number === call && sent && leavesAt(sent, start),
  );
  const since = truth.messages(({ at, releasedAt = at }) => releasedAt >= start);
  const hasWon = truth.traced.some(
    ({ at, process, event }) =>
      at >= start &&
      process === from &&
      event.type === "role-changed" &&
      event.role === "leader" &&
      event.term === term,
  );
  const entry = truth.entries.find((one) => {
    if (cause?.is === "membership") return entryId(one) === first?.entry;
    return hasWon ? one.term === term : one.request === request?.key;
  });
  const hasArrived = (test: (body: Sent["body"], sent: Sent) => boolean): boolean =>
    since.some((one) => one.deliveredAt && test(one.body, one));
  const isCommitted = truth.isCommitted(entry);
  const isAnswered = request?.response?.body.type === "answer";
  const candidates = truth.traced.flatMap(({ process, event }) =>
    event.type === "role-changed" && event.role === "candidate" && event.term === term ? String(process) : [],
  );
  const asks = truth.messages(({ body }) => body.type === "RequestVote" && body.term === term);
  const successors = new Set(asks.flatMap((one) => ("transfer" in one.body && one.body.transfer ? one.from : [])));
  const rounds = roundsOf(truth, request);
  return {
    truth,
    from,
    to,
    request,
    entry,
    since,
    hasWon,
    isCommitted,
    hasArrived,
    candidates,
    timedOut: candidates.length - successors.size,
    isTransfer: successors.has(from!) && first?.kind === "vote-request",
    // A candidate asks for votes only once its own vote is on disk.
    hasPassedPreVote: asks.some((one) => one.from === from && one.at >= start && "pre" in one.body && !one.body.pre),
    hasAsked: hasArrived(
      (body, sent) => body.type === "RequestVote" && !body.pre && body.term === term && sent.from === from,
    ),
    isCopied:
      isCommitted ||
      hasArrived((body) => body.type === "AppendEntries" && body.entries.some((one) => truth.entry(one) === entry)),
    hasConsulted:
      isAnswered ||
      hasArrived((body, sent) => body.type === "ReadIndex" && rounds.includes(body.context) && sent.from === to),
    isConfirmed:
      isAnswered ||
      truth.traced.some(({ event }) => event.type === "read-index-confirmed" && event.context === rounds.at(-1)),
  };
}

type Progress = ReturnType<typeof progressOf>;
type StepRule = readonly [RegExp, (progress: Progress, ...parts: string[]) => boolean | null];

const given = (isNamedRight: boolean, hasHappened: boolean): boolean | null => (isNamedRight ? hasHappened : null);
const isAck = ({ body, from }: Sent, id: string): boolean =>
  from === id && body.type === "AppendEntriesReply" && !body.rejected;

/** Each test tells whether the step has happened, or gives null if it names the wrong process or value. */
const ADVANCES: readonly StepRule[] = [
  [
    /^(?:a|(n\d)’s) timer runs out$/,
    ({ from, isTransfer }, id) => given(id === from && !isTransfer, from !== undefined),
  ],
  [/^(\d) timers run out$/, ({ timedOut }, count) => given(timedOut >= Number(count), true)],
  [/^(?:it|(n\d)) asks for pre-votes$/, ({ from, hasPassedPreVote }, id) => given(id === from, hasPassedPreVote)],
  [/^(?:a candidate asks|then) for votes$/, ({ hasAsked }) => hasAsked],
  [
    /^(n\d.*) asks? for votes$/,
    ({ from, candidates, hasAsked }, ids) =>
      given(
        listed(ids).includes(from!) &&
          new Set(listed(ids).filter((id) => candidates.includes(id))).size === listed(ids).length,
        hasAsked,
      ),
  ],
  [/^a majority votes$/, ({ hasWon }) => hasWon],
  [
    /^(?:it|(n\d)) leads, and commits a no-op$/,
    ({ truth, from, hasWon, isCommitted }, id) =>
      given(hasWon ? id === from && truth.member(id)?.role === "leader" : !id, isCommitted),
  ],
  [
    /^(\w) sends (.+)$/,
    ({ request, entry }, who, value) => given(request?.client === idOf(who) && request.value === value, !!entry),
  ],
  [/^(n\d) appends “(.+)”$/, ({ from, entry }, id, name) => given(id === from && nameOf(entry!) === name, true)],
  [/^the leader copies$/, ({ isCopied }) => isCopied],
  [/^a majority commits$/, ({ isCommitted }) => isCommitted],
  [
    /^(\w) asks (n\d)$/,
    ({ request }, who, id) =>
      given(request?.client === idOf(who) && request.sent?.to === id, !!request?.sent?.deliveredAt),
  ],
  [
    /^(n\d) asks the leader$/,
    ({ truth, to, hasConsulted, request }, id) =>
      given(id === to && (!!request?.sent?.deliveredAt || truth.member(id)?.role !== "leader"), hasConsulted),
  ],
  [/^a majority confirms the leader$/, ({ isConfirmed }) => isConfirmed],
  [
    /^(n\d) answers( alone, and asks no leader)?$/,
    ({ request }, id, alone) =>
      given(request?.sent?.to === id && request.isSerializable === !!alone, request?.outcome === "done"),
  ],
];

/** A follower may need several copies, so these tests hold for a step that is done, and may hold before that. */
const CATCH_UPS: readonly StepRule[] = [
  [
    /^the leader sends (n\d) (?:what it missed|a (snapshot))$/,
    ({ since }, id, snapshot) =>
      given(
        since.some(({ to, body }) => to === id && body.type === (snapshot ? "InstallSnapshot" : "AppendEntries")),
        since.some((one) => isAck(one, id)),
      ),
  ],
  [
    /^(n\d) confirms it$/,
    ({ to, hasArrived }, id) =>
      given(
        id === to,
        hasArrived((_, sent) => isAck(sent, id)),
      ),
  ],
];

/** The words of a step that is stuck or has failed. */
const SETBACKS: readonly StepRule[] = [
  [/^(n\d)’s pre-vote finds no majority$/, ({ from, hasPassedPreVote }, id) => id === from && !hasPassedPreVote],
  [/^no majority(?:: they will try again| votes for it)$/, ({ hasWon }) => !hasWon],
  [
    /^(\w)’s request (?:gets no further|reaches no log)$/,
    ({ request, entry }, who) => request?.client === idOf(who) && !entry && request.outcome !== "done",
  ],
  [
    /^(n\d) refuses (\w)’s request$/,
    ({ request }, id, who) =>
      request?.client === idOf(who) && request.response?.from === id && request.response.body.type === "refused",
  ],
  [/^the request waits at (n\d), which is paused$/, ({ truth, entry }, id) => truth.paused.has(id) && !entry],
  [/^no copy gets through$/, ({ isCopied }) => !isCopied],
  [/^no majority has confirmed it$/, ({ isCommitted }) => !isCommitted],
  [
    /^a newer leader’s log lacks it$/,
    ({ truth, entry, isCommitted }) => !!entry && !isCommitted && truth.committed.at(-1)!.term > entry.term,
  ],
  [/^(n\d) reaches no leader$/, ({ to, hasConsulted }, id) => id === to && !hasConsulted],
  [/^no majority confirms the leader$/, ({ isConfirmed }) => !isConfirmed],
  [/^(?:no answer arrives|the read fails)$/, ({ request }) => request?.outcome !== "done"],
];

export function stepClaims({ steps, chain }: Pick<Shown, "steps" | "chain">, truth: RegisterTruth): Claim[] {
  const progress = progressOf(truth, chain?.legs[0]);
  return steps.map(({ state, text }): Claim => {
    const verdict = (rules: readonly StepRule[]): boolean | null => {
      const [pattern, test] = rules.find(([one]) => one.test(text)) ?? [];
      return test?.(progress, ...pattern!.exec(text)!.slice(1)) ?? null;
    };
    const isDone = state === "done";
    const isTrue =
      verdict(ADVANCES) === isDone ||
      [true, isDone].includes(verdict(CATCH_UPS)!) ||
      (/stuck|failed/.test(state) && verdict(SETBACKS) === true);
    return [`${state}: ${text}`, isTrue];
  });
}
