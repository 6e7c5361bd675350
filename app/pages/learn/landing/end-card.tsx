/** The page after the last essential lesson: a summary, and the ways to go on. */
import type { ReactNode } from "react";
import { courseOf, ESSENTIALS, type StoryOutcome } from "../../../../engine/outcomes.ts";
import { pathOfStep } from "../../../../engine/replay.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { END_CARD_PATH } from "../../../shared/next-step.ts";
import type { Page } from "../compare/compare-pages.tsx";
import { Bilingual } from "../messages.tsx";

const LOCKS = ["fair-lock", "transaction-lock", "zookeeper-lock", "setnx-lock"] as const;
const POINTS = ["same-fault", "pause-open-write"] as const;
const DOORS = ["which-lock", "is-my-lock-safe"] as const;

const MESSAGES = defineMessages({
  en: {
    title: "The essentials, in short",
    about: "How four locks pick their holder, what happens when it dies, and why Redis can have two.",
    holder: "Who holds it",
    death: "If the holder dies",
    "fair-lock": {
      name: "etcd’s fair lock",
      holder: "The client whose key is the oldest.",
      death: "Its lease expires, and the next waiter’s watch fires.",
    },
    "transaction-lock": {
      name: "etcd’s transaction lock",
      holder: "The client whose transaction creates the one key.",
      death: "Its lease expires, and the next client to ask wins.",
    },
    "zookeeper-lock": {
      name: "ZooKeeper’s lock",
      holder: "The client whose znode has the lowest number.",
      death: "Its session expires, and the next waiter’s watch fires.",
    },
    "setnx-lock": {
      name: "Redis’s SETNX lock",
      holder: "The client whose SETNX sets the one key.",
      death: "Its deadline passes on a waiter’s clock, and GETSET picks a winner.",
    },
    "same-fault": {
      name: "A failover can lose a Redis lock",
      text: "Redis answers without waiting for a copy. etcd and ZooKeeper wait for a majority, so their next leader knows the holder.",
    },
    "pause-open-write": {
      name: "All of them need fencing",
      text: "A paused holder can outlive its lock. The storage must refuse a write whose token is lower than one that it has seen.",
    },
    next: "Next lesson: ",
    play: "Try your own faults",
    overview: "All lessons",
  },
  zh: {
    title: "核心课程小结",
    about: "四种锁如何选出持有者，持有者宕机后会怎样，以及 Redis 为什么可能有两个持有者。",
    holder: "谁持有锁",
    death: "持有者宕机之后",
    "fair-lock": { name: "etcd 的公平锁", holder: "键最早创建的客户端。", death: "租约到期，下一个等待者的监听触发。" },
    "transaction-lock": {
      name: "etcd 的事务锁",
      holder: "用事务创建了那个键的客户端。",
      death: "租约到期，下一个来问的客户端获胜。",
    },
    "zookeeper-lock": {
      name: "ZooKeeper 的锁",
      holder: "znode 编号最小的客户端。",
      death: "会话过期，下一个等待者的监听触发。",
    },
    "setnx-lock": {
      name: "Redis 的 SETNX 锁",
      holder: "用 SETNX 写入了那个键的客户端。",
      death: "等待者的时钟走过期限，由 GETSET 决出赢家。",
    },
    "same-fault": {
      name: "故障转移可能丢掉 Redis 的锁",
      text: "Redis 不等复制就答复。etcd 和 ZooKeeper 要等多数派，所以下一任领导者知道谁持有锁。",
    },
    "pause-open-write": {
      name: "它们都需要 fencing",
      text: "持有者停顿期间，锁可能已经过期。写入的 token 比见过的小，存储就必须拒绝。",
    },
    next: "下一课：",
    play: "自己制造故障",
    overview: "全部课程",
  },
});

const said = (pick: (messages: typeof MESSAGES.en) => string): ReactNode => (
  <Bilingual render={({ sandbox }) => pick(MESSAGES[sandbox.lang])} />
);

export function endCardPage(stories: readonly StoryOutcome[]): Page {
  const next = courseOf(stories)[ESSENTIALS.length];
  return {
    path: `/${END_CARD_PATH}`,
    root: "../../",
    title: ({ sandbox }) => MESSAGES[sandbox.lang].title,
    description: MESSAGES.en.about,
    main: (
      <main className="single guide end-card">
        <h1>{said(({ title }) => title)}</h1>
        <Summary />
        <p className="ways">
          {next && "story" in next && (
            <a className="button" href={`../../${pathOfStep(next.id)}`}>
              <Bilingual render={({ of, sandbox }) => MESSAGES[sandbox.lang].next + of(next.story.script.topic)} />
            </a>
          )}
          <a href="../../">{said(({ play }) => play)}</a>
          {DOORS.map((door) => (
            <a key={door} href={`../${door}/`}>
              <Bilingual render={({ doors }) => doors[door][0]} />
            </a>
          ))}
          <a href="../">{said(({ overview }) => overview)}</a>
        </p>
      </main>
    ),
  };
}

function Summary() {
  const heading = (id: (typeof LOCKS | typeof POINTS)[number]): ReactNode => (
    <h2>
      <a href={`../../${pathOfStep(id)}`}>{said((messages) => messages[id].name)}</a>
    </h2>
  );
  return (
    <>
      <div className="recap">
        {LOCKS.map((id) => (
          <section key={id}>
            {heading(id)}
            {(["holder", "death"] as const).map((part) => (
              <p key={part}>
                <small>{said((messages) => messages[part])}</small> {said((messages) => messages[id][part])}
              </p>
            ))}
          </section>
        ))}
      </div>
      <div className="recap">
        {POINTS.map((id) => (
          <section key={id}>
            {heading(id)}
            <p>{said((messages) => messages[id].text)}</p>
          </section>
        ))}
      </div>
    </>
  );
}
