import type { Micros } from "../../base/units.ts";
import type { Replay } from "../replay.ts";
import { costInstants } from "./costs.ts";

const instantsByReplay = new WeakMap<Replay, readonly Micros[]>();

/** The times at which any fact can change, in ascending order. */
export function instantsOf(replay: Replay): readonly Micros[] {
  const instants =
    instantsByReplay.get(replay) ??
    [
      ...new Set([
        ...serverInstants(replay),
        ...programInstants(replay),
        ...storeInstants(replay),
        ...costInstants(replay),
      ]),
    ].sort((a, b) => a - b);
  instantsByReplay.set(replay, instants);
  return instants;
}

/** The times at which a `ServerFact` can change. */
function serverInstants({ servers, cluster, refusals, messages, account }: Replay): Micros[] {
  const tracks = [cluster, ...servers.flatMap(({ samples, log }) => [samples, log])];
  const firstSent = new Map(messages.toReversed().map(({ kind, from, to, at }) => [kind + from + to, at]));
  return [
    ...tracks.flat().map(([at]) => at),
    ...account.spans.flatMap(({ kind, from, to }) => (kind === "cut" ? [Math.max(0, from), to ?? 0] : [])),
    ...firstSent.values(),
    ...account.requests.flatMap(({ askedAt, answeredAt }) => [askedAt, answeredAt ?? askedAt]),
    ...refusals.map(({ at }) => at),
  ];
}

/** The times at which a `ProgramFact` can change. */
function programInstants({ programs, account, messages, lab }: Replay): Micros[] {
  if (lab === undefined) return [];
  const tracks = [lab.hosts, lab.row, ...programs.flatMap(({ samples, variables }) => [samples, variables])];
  const sent = [...programs.flatMap(({ wire }) => wire), ...messages.filter(({ kind }) => kind === "request")];
  return [
    ...tracks.flat().map(([at]) => at),
    ...account.holds.flatMap(({ from, to }) => [from, to ?? from]).filter((at) => at >= 0),
    ...[...account.writes, ...sent].map(({ at }) => at),
    ...programs.flatMap(({ notifiedAt }) => notifiedAt),
  ];
}

/** The times at which a `StoreFact` can change. */
function storeInstants({ store }: Replay): Micros[] {
  return Object.values({ ...store })
    .flat()
    .map(({ at }) => at);
}
