/** The new-run form's choice of when a member restarts its election timer. */
import { TIMER_RULES, type TimerRule } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { Select } from "../../../shared/ui/select.tsx";

const MESSAGES = defineMessages({
  en: {
    label: "Election timer rule",
    names: { paper: "As in the Raft paper", etcd: "As in etcd" },
    effects: {
      paper: "A member that refuses a vote lets its timer run on.",
      etcd: "Any higher term restarts the timer, even if the member refuses its vote.",
    },
  },
  zh: {
    label: "选举计时器规则",
    names: { paper: "同 Raft 论文", etcd: "同 etcd" },
    effects: {
      paper: "成员拒绝投票时，计时器继续走。",
      etcd: "只要见到更高的任期就重置计时器，即使拒绝了投票。",
    },
  },
});

interface Props {
  readonly value: TimerRule | undefined;
  /** The default is passed as undefined, so that links omit it. */
  readonly onChange: (rule: TimerRule | undefined) => void;
}

export function TimerRuleField({ value = "etcd", onChange }: Props) {
  const { label, names, effects } = useMessages(MESSAGES);
  return (
    <Select
      label={label}
      value={value}
      options={TIMER_RULES.map((rule) => ({ value: rule, text: names[rule] }))}
      what={effects[value]}
      onChange={(rule) => onChange(rule === "paper" ? rule : undefined)}
    />
  );
}
