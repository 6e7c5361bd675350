import type { ReactNode } from "react";
import { isDown, type MemberView, type Micros, MS, nameOf } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import { namer } from "../../../../shared/view/facts.ts";
import { DETAIL_MESSAGES } from "./detail-messages.ts";
import { ServerFacts, type ServerMenuProps } from "./popups.tsx";

interface Props extends Pick<ServerMenuProps, "scene" | "id"> {
  /** How far its state machine is. */
  readonly state: readonly [name: string, value: ReactNode];
}

function timerFact({ timer, liveness }: MemberView, now: Micros, language: Language): readonly [string, string | null] {
  const { panel } = DETAIL_MESSAGES[language.lang];
  if (timer === null || isDown(liveness)) return [panel.timer, null];
  // A timer does not count while its member is paused or waits for its disk, so it can be overdue.
  if (liveness === "paused" || timer.firesAt < now) return [panel.timer, panel.timerStands];
  return [panel.timers[timer.kind], language.millis(Math.ceil((timer.firesAt - now) / MS) * MS)];
}

/** The head of a Raft member's panel. */
export function MemberFacts({ scene, id, state }: Props) {
  const { view, language } = scene;
  const { panel } = DETAIL_MESSAGES[language.lang];
  const member = view.members.get(id);
  const name = namer(view, "title");
  if (member === undefined) return name(id);
  const { leader, term, votedFor, lastIndex, commit, liveness, role, panic } = member;
  const follows = role === "follower" && liveness === "running" && leader !== null;
  const facts = [
    [panel.votedFor, votedFor && name(votedFor)],
    [panel.lastEntry, lastIndex],
    [panel.committed, isDown(liveness) ? null : commit],
    state,
    timerFact(member, view.at, language),
  ] as const;
  return (
    <ServerFacts
      {...{ scene, id, facts }}
      title={follows ? panel.follows(nameOf(view, id), name(leader), term) : undefined}
      remark={panic?.message}
    />
  );
}
