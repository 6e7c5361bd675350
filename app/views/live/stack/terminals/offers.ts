/** The commands that a new user is offered: a first put, and a watch on its key. */
import { type EtcdView, isTerminal, STEADY_WRITER } from "../../../../../engine/index.ts";
import type { RunState } from "../../../../playback/store/run-state.ts";

/** `invited`: a first command is typed already, and a second terminal is offered. */
export type Typing = "none" | "allowed" | "invited";

export const FIRST_COMMAND = "put greeting hello";

/** It needs no quotes in a shell, and fits a button. */
const PLAIN_KEY = /^[\w/][\w./-]{0,19}$/;

/** The key that the user has put last. */
export function offeredKey(etcd: EtcdView): string {
  const own = [...etcd.keys.values()].findLast(({ id, changes }) => {
    const last = changes.at(-1);
    return last?.type === "put" && last.lease === null && isTerminal(etcd, last.client) && PLAIN_KEY.test(id);
  });
  return own?.id ?? "greeting";
}

/** Whether the run has no command, fault, story or steady writer. Only such a run has room for invitations. */
export const isUntouched = ({
  isEdited,
  recording,
  story,
  view,
}: Pick<RunState, "isEdited" | "recording" | "story" | "view">): boolean =>
  isEdited !== true &&
  (recording?.commands.length ?? 0) === 0 &&
  story === undefined &&
  !view.clients.has(STEADY_WRITER);
