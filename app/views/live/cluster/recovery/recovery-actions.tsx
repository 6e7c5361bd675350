/** Lists the problems that need an operator under the stage, each with its next step. */
import { useMemo } from "react";
import { type Command, type MembershipStep, type ProcessId, share } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { usePlayer, useView, useRunState } from "../../../../playback/live/use.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { leaderId } from "../../../../shared/view/facts.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { useMemberNamer } from "../../process-name.tsx";
import { TOOL_MESSAGES } from "../tool-messages.ts";
import { RECOVERY_MESSAGES } from "./messages.ts";
import { problemsOf, type RecoveryProblem } from "./problems.ts";
import { Full, Grow, Recover, RecoveryRow, StartRestored } from "./etcd-actions.tsx";
import css from "./ways-out.module.css";

export function RecoveryActions({ onTab }: { readonly onTab: (tab: string) => void }) {
  const messages = useMessages(RECOVERY_MESSAGES);
  const player = usePlayer();
  const size = useRunState(({ spec }) => spec.config.members);
  const problems = useView(useMemo(() => problemsSelector(size), [size]));
  const client = useView(({ etcd }) => etcd?.console?.id ?? null);
  const busy = useView(({ etcd }) => etcd?.console?.busy === true);
  const restored = useView(({ etcd }) => (etcd?.console?.folders.length ?? 0) > 0);

  const type = (line: string): void => {
    if (client === null) return;
    onTab("console");
    if (busy) void player.dispatch({ type: "console", client, input: { do: "interrupt" } });
    void player.dispatch({ type: "console", client, input: { do: "line", text: line } });
  };
  const recoveryFor = (trouble: RecoveryProblem) => {
    switch (trouble.is) {
      case "disk-lost":
      case "removed":
        return <Replace key={trouble.id} id={trouble.id} isRemoved={trouble.is === "removed"} />;
      case "majority-lost":
        if (client !== null) return <Recover key={trouble.is} {...trouble} type={type} />;
        return (
          <RecoveryRow key={trouble.is} label={trouble.forGood ? messages.majorityGone : messages.majorityRestart} />
        );
      case "small":
        return <Grow key={trouble.is} id={trouble.id} type={type} />;
      case "full":
        return client === null ? null : <Full key={trouble.is} type={type} />;
    }
  };
  return problems.length === 0 && !restored ? null : (
    <div className={css["ways"]} role="group" aria-label={messages.heading}>
      {restored ? <StartRestored /> : null}
      {problems.map(recoveryFor)}
    </div>
  );
}

function problemsSelector(size: number): (view: Mirror) => readonly RecoveryProblem[] {
  let last: readonly RecoveryProblem[] = [];
  return (view) => (last = share(last, view.lab === null ? problemsOf(view, size) : []));
}

/** Replaces a member that has lost its disk: it is removed, and its machine joins as a new member. */
function Replace({ id, isRemoved }: { readonly id: ProcessId; readonly isRemoved: boolean }) {
  const messages = useMessages(RECOVERY_MESSAGES);
  const toolMessages = useMessages(TOOL_MESSAGES);
  const player = usePlayer();
  const leader = useView(leaderId);
  const name = useMemberNamer("title")(id);
  const change = (operation: MembershipStep["operation"]): Command => ({
    type: "membership",
    member: leader ?? id,
    transition: "auto",
    steps: [{ operation, id }],
  });
  const commands: readonly Command[] = isRemoved
    ? [{ type: "retire", process: id }, { type: "spawn", process: id }, change("add-voter")]
    : [change("remove")];
  const step = (isRemoved ? messages.removed : messages.diskLost)(name);
  return (
    <RecoveryRow label={`${step} ${leader === null ? toolMessages.noLeader : ""}`}>
      <Button
        look="solid"
        disabled={leader === null}
        onClick={() => void Promise.all(commands.map((command) => player.dispatch(command)))}
      >
        {(isRemoved ? messages.addAgain : messages.remove)(name)}
      </Button>
    </RecoveryRow>
  );
}
