/** The two bands of the bar under a stage: who holds the lock or how many leases there are, and who leads. */
import { type Account, clientName, type Micros, type SpanKind } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";

const MESSAGES = defineMessages({
  en: {
    holds: (who: string) => `${who} holds`,
    leases: (count: number) => (count === 1 ? "1 lease" : `${count} leases`),
    leader: (id: string) => `${id} leads`,
    primary: (id: string) => `${id} is primary`,
  },
  zh: {
    holds: (who) => `${who} 持有`,
    leases: (count) => `${count} 个租约`,
    leader: (id) => `${id} 领导`,
    primary: (id) => `${id} 是主节点`,
  },
});

export interface Band {
  readonly from: Micros;
  readonly to: Micros;
  /** `rival`: a stale belief beside a true one, which splits the band in two. */
  readonly look: "holds" | "leads" | "asks" | "stale" | "rival";
  readonly wordings: readonly string[];
}

/** @param end the time at which open bands end */
export function bandsOf({ spans, holds, subject }: Account, end: Micros, lang: Lang): readonly [Band[], Band[]] {
  const messages = MESSAGES[lang];
  const of = (kind: SpanKind, look: Band["look"]): Band[] =>
    spans.flatMap(({ kind: own, from, to, process }) =>
      own === kind
        ? {
            from,
            to: to ?? end,
            look,
            wordings: kind === "leader" || kind === "primary" ? [messages[kind](process), process] : [],
          }
        : [],
    );
  const held = holds.flatMap(({ client, from, to, isLease }): Band | [] => {
    if (client === null || isLease) return [];
    const name = clientName(client);
    // Where no lock is used, several clients may be listed at once.
    return {
      from,
      to: to ?? end,
      look: "holds",
      wordings: subject === "lock" ? [messages.holds(name), name] : subject === "lead" ? [name] : [],
    };
  });
  const primaries = of("primary", "leads");
  const twice = primaries.flatMap((later, i) =>
    primaries
      .slice(0, i)
      .flatMap(({ to }): Band | [] =>
        later.from < to ? { from: later.from, to: Math.min(to, later.to), look: "stale", wordings: [] } : [],
      ),
  );
  const leads = [...of("leader", "leads"), ...primaries];
  // A member that is cut off campaigns in vain while another leads.
  const campaigns = of("candidate", "asks").filter(({ from }) =>
    leads.every((one) => from < one.from || from >= one.to),
  );
  return [
    [...withStale(held, of("stale-holder", "stale")), ...leaseBands(holds, end, lang)],
    [...campaigns, ...withStale(leads, [...of("stale-leader", "stale"), ...twice])],
  ];
}

function leaseBands(holds: Account["holds"], end: Micros, lang: Lang): Band[] {
  const leases = holds.filter(({ isLease }) => isLease);
  const changes = leases.flatMap(({ from, to }) => [
    { at: from, by: 1 },
    { at: to ?? end, by: -1 },
  ]);
  let count = 0;
  return changes
    .sort((a, b) => a.at - b.at)
    .flatMap(({ at, by }, i): Band | [] => {
      count += by;
      const to = changes[i + 1]?.at ?? at;
      return count > 0 && to > at ? { from: at, to, look: "holds", wordings: [MESSAGES[lang].leases(count)] } : [];
    });
}

function withStale(real: readonly Band[], stale: readonly Band[]): Band[] {
  const rivals = stale.flatMap((one) =>
    real.flatMap((other): Band | [] => {
      const from = Math.max(one.from, other.from);
      const to = Math.min(one.to, other.to);
      return from < to ? { from, to, look: "rival", wordings: [] } : [];
    }),
  );
  // The red half would lie over a name.
  const isSplit = ({ from, to }: Band): boolean => rivals.some((rival) => rival.from < to && from < rival.to);
  return [...stale, ...real.map((band) => (isSplit(band) ? { ...band, wordings: [] } : band)), ...rivals];
}
