/** Compares a lock story's expectation with the complete history of its run. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { OutcomeExpectation } from "../../labs/expectation.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Hold, LabView } from "../../trace/lab-view.ts";
import { STATE, type CaseFacts } from "./case-facts.ts";

/** Returns null if the expectation holds, and otherwise a message with the actual value. */
export function checkExpectation(
  expectation: OutcomeExpectation,
  view: LabView,
  warmUp: Micros,
  facts: CaseFacts,
): string | null {
  const labTime = (at: Micros | null): number | null => (at === null ? null : (at - warmUp) / SECOND);
  const isIn = (at: Micros | null, [from, to]: readonly [number, number]): boolean => {
    const s = labTime(at);
    return s !== null && s >= from - 1e-9 && s <= to + 1e-9;
  };
  const holdsOf = (client: ProcessId): readonly Hold[] => view.believed.filter((hold) => hold.client === client);
  const mismatch = (what: unknown): string => `${JSON.stringify(expectation)}: ${JSON.stringify(what)}`;
  const client = (id: ProcessId | undefined) => view.clients.find((one) => one.id === id);
  switch (expectation.type) {
    case "believes":
    case "stops": {
      const holds = holdsOf(expectation.client);
      const hold = holds[expectation.nth ?? 0];
      const at = expectation.type === "believes" ? hold?.from : hold?.to;
      return isIn(at ?? null, expectation.within)
        ? null
        : mismatch(holds.map(({ from, to }) => [labTime(from), labTime(to)]));
    }
    case "never-believes": {
      const holds = holdsOf(expectation.client);
      return holds.length === 0 ? null : mismatch(holds.map(({ from }) => labTime(from)));
    }
    case "no-overlap":
      return view.overlaps.length === 0
        ? null
        : mismatch(view.overlaps.map((one) => [one.first, one.second, labTime(one.from)]));
    case "overlap": {
      const [a, b] = expectation.clients;
      const found = view.overlaps.some(
        ({ first, second, from, to, why }) =>
          ((first === a && second === b) || (first === b && second === a)) &&
          (expectation.why === undefined || why === expectation.why) &&
          isIn(from, expectation.from) &&
          (expectation.to === undefined || isIn(to, expectation.to)),
      );
      return found
        ? null
        : mismatch(view.overlaps.map((one) => [one.first, one.second, labTime(one.from), labTime(one.to), one.why]));
    }
    case "no-overlap-between": {
      const found = view.overlaps.filter(
        ({ first, second }) => expectation.clients.includes(first) && expectation.clients.includes(second),
      );
      return found.length === 0 ? null : mismatch(found.map(({ from }) => labTime(from)));
    }
    case "loses": {
      const holds = view.held.filter((hold) => hold.client === expectation.client);
      return holds.some(({ to }) => isIn(to, expectation.within))
        ? null
        : mismatch(holds.map(({ from, to }) => [labTime(from), labTime(to)]));
    }
    case "notifications": {
      const count = expectation.client === undefined ? view.notifications : client(expectation.client)?.notifications;
      return count === expectation.count ? null : mismatch(count);
    }
    case "lost-updates":
      return view.resource?.lostUpdates === expectation.count ? null : mismatch(view.resource?.writes);
    case "refused": {
      const writes = view.resource?.writes.filter(
        ({ fate, client: by }) => fate === "refused" && (expectation.client === undefined || by === expectation.client),
      );
      return writes?.length === expectation.count ? null : mismatch(view.resource?.writes);
    }
    case "last-writer":
      return view.resource?.writer === expectation.client ? null : mismatch(view.resource?.writer);
    case "tokens-rise": {
      const tokens = view.believed.map(({ token }) => Number(token));
      return tokens.every((token, i) => i === 0 || token > (tokens[i - 1] ?? 0)) ? null : mismatch(tokens);
    }
    case "woken": {
      const times = facts.notifications.filter((one) => one.client === expectation.client).map(({ at }) => at);
      return isIn(times[expectation.nth ?? 0] ?? null, expectation.within) ? null : mismatch(times.map(labTime));
    }
    case "state": {
      const { client: id, state, within } = expectation;
      if (client(id)?.state !== state) return mismatch(client(id)?.state);
      const since = facts.learnedAt(id, STATE, state);
      return within === undefined || isIn(since, within) ? null : mismatch(labTime(since));
    }
    case "variable": {
      const { client: id, name, within } = expectation;
      const value = client(id)?.variables.find((one) => one.name === name)?.value ?? null;
      if (value !== expectation.value) return mismatch(value);
      const since = facts.learnedAt(id, name, value);
      return within === undefined || isIn(since, within) ? null : mismatch(labTime(since));
    }
    case "variable-set": {
      const { client: id, name, value, within } = expectation;
      const at = facts.learnedAt(id, name, value);
      return isIn(at, within) ? null : mismatch(labTime(at));
    }
    case "variable-sum": {
      const known = view.clients.map(
        ({ variables }) => variables.find(({ name }) => name === expectation.name)?.value ?? null,
      );
      return known.reduce((sum, value) => sum + Number(value), 0) === expectation.sum ? null : mismatch(known);
    }
    case "same-variable": {
      const [a, b] = expectation.clients.map(
        (id) => client(id)?.variables.find(({ name }) => name === expectation.name)?.value ?? null,
      );
      return a !== null && a === b ? null : mismatch([a, b]);
    }
    case "without-holder":
      return isIn(view.withoutHolder + warmUp, expectation.within) ? null : mismatch(view.withoutHolder / SECOND);
    case "out-of-turn":
      return view.outOfTurn === expectation.count ? null : mismatch(view.outOfTurn);
    case "leases": {
      const count = facts.leases?.countAt(expectation.at * SECOND + warmUp) ?? 0;
      return count === expectation.count ? null : mismatch(count);
    }
    case "leases-extended": {
      const extended = facts.leases?.extended ?? [];
      const right = extended.filter((more) => more === expectation.by * SECOND);
      const isMet = right.length === expectation.count && right.length === extended.length;
      return isMet ? null : mismatch(extended);
    }
    case "watch-events": {
      const { what, count, until = Number.POSITIVE_INFINITY } = expectation;
      const found = facts.notifications.filter((one) => one.what === what && (one.at - warmUp) / SECOND <= until);
      return found.length === count ? null : mismatch(found.length);
    }
    case "new-leader": {
      const leaders = facts.roles.filter(({ process, leads }) => leads && process !== expectation.not);
      return leaders.some(({ at }) => isIn(at, expectation.within))
        ? null
        : mismatch(leaders.map(({ at }) => labTime(at)));
    }
    case "steps-down": {
      const ends = facts.roles.filter(({ process, leads }) => !leads && process === expectation.process);
      return ends.some(({ at }) => isIn(at, expectation.within)) ? null : mismatch(ends.map(({ at }) => labTime(at)));
    }
    case "holders": {
      const holders = view.held.map((hold) => hold.client);
      return JSON.stringify(holders) === JSON.stringify(expectation.clients) ? null : mismatch(holders);
    }
    case "final-holder": {
      const last = view.held.at(-1);
      const holder = last?.to === null ? last.client : null;
      return holder === expectation.client ? null : mismatch(holder);
    }
    case "same-token": {
      const [a, b] = expectation.clients.map((one) => holdsOf(one)[0]?.token ?? null);
      return a !== null && a === b ? null : mismatch([a, b]);
    }
    case "writes-accepted": {
      const taken = view.resource?.writes.filter(
        (write) => write.fate !== "refused" && write.client === expectation.client,
      );
      return taken?.length === expectation.count ? null : mismatch(taken?.length);
    }
    case "writes": {
      const writes = view.resource?.writes.filter((write) => write.client === expectation.client) ?? [];
      const write = writes[expectation.nth ?? 0];
      return isIn(write?.at ?? null, expectation.within) ? null : mismatch(writes.map(({ at }) => labTime(at)));
    }
  }
}
