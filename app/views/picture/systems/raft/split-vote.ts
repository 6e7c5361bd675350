import { type Candidacy, linked, majority } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";

/** The real candidacies of one term. */
export const rivalsIn = ({ candidacies }: Mirror, term: number): Candidacy[] =>
  candidacies.filter((one) => one.term === term && !one.pre);

/**
 * Null unless several members have campaigned in the latest term, and none of them can get a majority any more. A
 * candidate that most have refused is a follower again, and no longer counts its votes. The vote `isOver` once at most
 * one candidate remains.
 */
export function splitVoteOf(view: Mirror): { readonly needed: number; readonly isOver: boolean } | null {
  const running = [...view.members.values()].filter(({ liveness }) => liveness === "running");
  const term = Math.max(0, ...running.map((member) => member.term));
  const candidacies = rivalsIn(view, term).filter(({ candidate }) =>
    running.some((member) => member.id === candidate && member.term === term && member.leader === null),
  );
  const voters = candidacies[0]?.halves[0] ?? [];
  const needed = majority(voters.length);
  const votes = candidacies.map(({ votes: answers, outcome }) =>
    Object.entries(answers).flatMap(([id, { answer, counted }]) =>
      answer === "granted" && (counted || outcome === "lost") ? id : [],
    ),
  );
  const isDecided = running
    .filter(({ id }) => voters.includes(id) && candidacies.some(({ candidate }) => linked(view.cuts, id, candidate)))
    .every(({ id }) => votes.some((some) => some.includes(id)));
  const isOver = candidacies.filter(({ outcome }) => outcome === "open").length < 2;
  return candidacies.length > 1 && isDecided && votes.every(({ length }) => length < needed)
    ? { needed, isOver }
    : null;
}
