import { type Candidacy, majority } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";

/** The real candidacies of one term. */
export const rivalsIn = ({ candidacies }: Mirror, term: number): Candidacy[] =>
  candidacies.filter((one) => one.term === term && !one.pre);

/** Null unless several members campaign in the latest term, and every vote that one of them can get is counted. */
export function splitVoteOf(view: Mirror): { readonly needed: number } | null {
  const running = [...view.members.values()].filter(({ liveness }) => liveness === "running");
  const term = Math.max(0, ...running.map((member) => member.term));
  const candidacies = rivalsIn(view, term).filter(({ candidate }) =>
    running.some(({ id, role }) => id === candidate && role === "candidate"),
  );
  const voters = candidacies[0]?.halves[0] ?? [];
  const needed = majority(voters.length);
  const votes = candidacies.map((one) =>
    Object.entries(one.votes).flatMap(([id, { answer, counted }]) => (answer === "granted" && counted ? id : [])),
  );
  const isDecided = running.every(({ id }) => !voters.includes(id) || votes.some((some) => some.includes(id)));
  return candidacies.length > 1 && isDecided && votes.every(({ length }) => length < needed) ? { needed } : null;
}
