/** Who gets the lock and loses it, and what becomes of the resource. */
import { clientName } from "../../../../engine/index.ts";
import type { Localized } from "../../../../engine/replay.ts";
import type { Subject, Tellers, Telling } from "./telling.ts";

const HOW: Localized = ["How did it come to this?", "怎么会这样？"];

export const OF_LOCKS: Tellers = {
  "lock-taken": ({ name, who, figures: { token } }) => ({
    title: [`${name} gets the lock.`, `${name} 拿到了锁。`],
    words: token === null ? undefined : [`Its fencing token is ${token}.`, `它的 fencing token 是 ${token}。`],
    says: [
      { is: "holds", who },
      { is: "believes", who },
    ],
    like: ["fair-lock", "pause-open-write"],
    why: [`Why ${name}?`, `为什么是 ${name}？`],
  }),
  "lock-believed": ({ name, who }) => ({
    title: [`${name} believes that it holds the lock.`, `${name} 认为锁在自己手里。`],
    says: [{ is: "believes", who }],
    why: HOW,
  }),
  "lock-overlap"({ name, who, language, figures: { first, why } }) {
    const other = clientName(String(first));
    return {
      title: [`${name} says “I have the lock.” So does ${other}.`, `${name} 和 ${other} 都认为锁在自己手里。`],
      words: language.find(`lock.why.${why}`) ?? undefined,
      says: [{ is: "overlap" }, { is: "believes", who }],
      like: ["pause-open-write", "fencing-token"],
      why: HOW,
    };
  },
  "lock-let-go": ({ name, who }) => ({
    title: [`${name} no longer claims the lock.`, `${name} 不再认为自己持有锁。`],
    says: [{ is: "not", fact: { is: "believes", who } }],
  }),
  "lock-expired": (scene) => ({
    ...loss(scene),
    title:
      scene.figures["used"] === 0
        ? [`${scene.name}'s lease expires.`, `${scene.name} 的租约过期了。`]
        : [`${scene.name}'s lock expires.`, `${scene.name} 的锁过期了。`],
  }),
  "lock-gone": (scene) => ({
    ...loss(scene),
    title: [`The servers no longer have ${scene.name}'s lock.`, `服务器上已经没有 ${scene.name} 的锁了。`],
  }),
  "resource-written": ({ name, who }) => ({
    title: [`${name} writes to the resource.`, `${name} 写入了资源。`],
    says: [{ is: "wrote", who }],
  }),
  "update-lost": ({ name, who }) => ({
    title: [`${name} writes, and an update is lost.`, `${name} 写入，一次更新丢失了。`],
    words: [
      "The resource takes the write, and what another had written is gone.",
      "资源接受了这次写入，别人写的内容被覆盖了。",
    ],
    says: [{ is: "wrote", who }, { is: "lost-update" }],
    like: ["fencing-token", "pause-open-write"],
    why: HOW,
  }),
  "resource-refuses": ({ name, who, figures: { token, greatest } }) => ({
    title: [`The resource refuses ${name}.`, `资源拒绝了 ${name} 的写入。`],
    words:
      token === null || greatest === null
        ? undefined
        : [
            `It has seen token ${greatest}, and ${name} has ${token}.`,
            `它见过 token ${greatest}，而 ${name} 的是 ${token}。`,
          ],
    says: [{ is: "refused", who }],
    like: ["fencing-token"],
    why: HOW,
  }),
  "became-primary": ({ name }) => ({
    title: [`${name} takes writes, as a primary.`, `${name} 作为主节点接受写入。`],
    like: ["redis-lock"],
  }),
};

function loss({ name, who, figures: { believes } }: Subject): Omit<Telling, "title"> {
  if (believes === 0) return { words: ["Nobody renewed it in time.", "没有人及时续约。"], like: ["lease"] };
  return {
    words: [`${name} still believes that it holds it.`, `${name} 还以为锁在自己手里。`],
    says: [{ is: "believes", who }],
    like: ["pause-open-write", "lease"],
  };
}
