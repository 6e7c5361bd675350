/** The changed runs that this browser has kept: the offer to continue the latest, and the list of all. */
import { useState } from "react";
import { defineMessages } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { Notice } from "../../views/live/panels/notice.tsx";
import { type ChangedRun, CHANGED_RUNS_MAX, declineChangedRun, deleteChangedRun } from "./changed-runs.ts";
import css from "./earlier-runs.module.css";
import { useEarlierRuns, useSession } from "./session.ts";

const MESSAGES = defineMessages({
  en: {
    offer: (time: string) => `Your run of ${time} is saved.`,
    resume: "Continue it",
    others: (count: number) => (count === 1 ? "1 more" : `${count} more`),
    title: "Earlier runs",
    about: `This browser keeps the last ${CHANGED_RUNS_MAX} runs that you changed, with the console’s passwords masked.`,
    none: "There is none besides the run on screen.",
    slots: { raft: "Raft", etcd: "etcd", labs: "Locks", editor: "Your own lock" },
    actions: (count: number) => (count === 1 ? "1 action" : `${count} actions`),
    confirm: (name: string) => `Delete this run? ${name}`,
    open: "Continue",
    remove: "Delete",
    close: "Close",
  },
  zh: {
    offer: (time) => `你在 ${time} 的运行已保存。`,
    resume: "继续它",
    others: (count) => `另有 ${count} 个`,
    title: "之前的运行",
    about: `这个浏览器保存你最近改动过的 ${CHANGED_RUNS_MAX} 次运行，控制台里的密码已遮盖。`,
    none: "除了屏幕上的运行，没有别的运行。",
    slots: { raft: "Raft", etcd: "etcd", labs: "锁", editor: "你自己的锁" },
    actions: (count) => `${count} 个操作`,
    confirm: (name) => `删除这次运行？${name}`,
    open: "继续",
    remove: "删除",
    close: "关闭",
  },
});

function useTimeOf(): (run: ChangedRun) => string {
  const format = new Intl.DateTimeFormat(useLang(), { dateStyle: "medium", timeStyle: "short" });
  return ({ changedAt }) => format.format(changedAt);
}

export default function EarlierRuns() {
  const { offered, isListOpen } = useEarlierRuns();
  const [latest, ...others] = offered;
  const [messages, session, timeOf] = [useMessages(MESSAGES), useSession(), useTimeOf()];
  const decline = (): void => {
    for (const run of offered) declineChangedRun(run);
    useEarlierRuns.setState({ offered: [] });
  };
  return (
    <>
      {latest && (
        <div data-aside="">
          <Notice onClose={decline}>
            <span className={css["offer"]}>
              {messages.offer(timeOf(latest))}
              <Button onClick={() => void session.continueRun(latest)}>{messages.resume}</Button>
              {others.length > 0 && (
                <Button look="quiet" onClick={() => useEarlierRuns.setState({ isListOpen: true })}>
                  {messages.others(others.length)}
                </Button>
              )}
            </span>
          </Notice>
        </div>
      )}
      {isListOpen && <List />}
    </>
  );
}

function List() {
  const [messages, session, timeOf] = [useMessages(MESSAGES), useSession(), useTimeOf()];
  const [runs, setRuns] = useState(() => session.earlierRuns());
  const remove = (run: ChangedRun, name: string): void => {
    if (!confirm(messages.confirm(name))) return;
    deleteChangedRun(run);
    setRuns(session.earlierRuns());
    useEarlierRuns.setState(({ offered }) => ({ offered: offered.filter(({ copy }) => copy.id !== run.copy.id) }));
  };
  return (
    <Dialog
      title={messages.title}
      close={messages.close}
      onClose={() => useEarlierRuns.setState({ isListOpen: false })}
    >
      <p>
        {messages.about} {runs.length === 0 && messages.none}
      </p>
      <ul className={css["list"]}>
        {runs.map((run) => {
          const name = `${messages.slots[run.slot]}, ${messages.actions(run.actions)}, ${timeOf(run)}`;
          return (
            <li key={run.copy.id}>
              <span>{name}</span>
              <Button aria-label={`${messages.open}: ${name}`} onClick={() => void session.continueRun(run)}>
                {messages.open}
              </Button>
              <Button look="quiet" aria-label={`${messages.remove}: ${name}`} onClick={() => remove(run, name)}>
                {messages.remove}
              </Button>
            </li>
          );
        })}
      </ul>
    </Dialog>
  );
}
