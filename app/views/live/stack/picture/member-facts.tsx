import type { ReactNode } from "react";
import { isDown } from "../../../../../engine/index.ts";
import { DETAIL_MESSAGES } from "./detail-messages.ts";
import { ServerFacts, type ServerMenuProps } from "./popups.tsx";

interface Props extends Pick<ServerMenuProps, "scene" | "id"> {
  /** How far its state machine is. */
  readonly state: readonly [name: string, value: ReactNode];
}

/** The head of a Raft member's panel. */
export function MemberFacts({ scene, id, state }: Props) {
  const { view, language } = scene;
  const { panel } = DETAIL_MESSAGES[language.lang];
  const member = view.members.get(id);
  if (member === undefined) return id;
  const { leader, term, votedFor, lastIndex, commit, liveness, role, panic } = member;
  const follows = role === "follower" && liveness === "running" && leader !== null;
  const facts = [
    [panel.votedFor, votedFor],
    [panel.lastEntry, lastIndex],
    [panel.committed, isDown(liveness) ? null : commit],
    state,
  ] as const;
  return (
    <ServerFacts
      {...{ scene, id, facts }}
      title={follows ? panel.follows(id, leader, term) : undefined}
      remark={panic?.message}
    />
  );
}
