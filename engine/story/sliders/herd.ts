/** The slider on the herd effect. */
import { present } from "../../base/assert.ts";
import { processIds } from "../../bus/command.ts";
import { all, type Fact, firstAt, wakeUpsAt } from "../facts.ts";
import { NEVER_TWO } from "../scripts/locks/parts.ts";
import { herdOf } from "../scripts/locks/thundering-herd.ts";
import { type Slider, range } from "./slider.ts";

export const WAITERS: Slider = {
  name: "waiters",
  story: "thundering-herd",
  question: ["How fast does a herd grow?", "惊群的代价增长有多快？"],
  values: range(1, 10),
  initial: 8,
  tones: { 1: "good", 2: "warn" },
  unit: "",
  speed: 0.3,
  show: "lock",
  staging: { order: ["No.", "序号"] },
  label: (value) => [value === 1 ? "1 client waits" : `${value} clients wait`, `${value} 个客户端在等待`],
  plot: (value) => herdOf("herd", value + 1, { releasedAt: 0.4, endsAt: 2.4 }),
  outcome(replay, value) {
    const served: Fact = { is: "served", order: processIds("c", value + 1) };
    const at = present(firstAt(served, replay, 0), "a time by which every client has had the lock");
    const count = wakeUpsAt(replay, at);
    const claims = [all(served, { is: "woken", count }), NEVER_TWO];
    if (count === value)
      return {
        tone: "good",
        verdict: ["No waste", "没有浪费"],
        text: ["Every client that is woken gets the lock.", "每个被唤醒的客户端都拿到了锁。"],
        claims,
        at,
      };
    return {
      tone: "warn",
      verdict: ["Clients wake up for nothing", "有客户端被白白唤醒"],
      text: [
        `All watch the whole queue, so ${value} handovers take ${count} wake-ups.`,
        `大家都监听整个队列，所以 ${value} 次交接引起了 ${count} 次唤醒。`,
      ],
      claims,
      at,
    };
  },
};
