/** Real programs, behind the gateway. */
import type { Subject, Tellers, Telling } from "./telling.ts";

const explained = ({ sentence }: Subject): Telling => ({
  title: sentence(),
  why: ["What led to it?", "这是怎么来的？"],
});

const loss = (scene: Subject): Telling => ({
  ...explained(scene),
  words: [
    "Its key is gone. Whether it knows, only the program can tell.",
    "它的键已被删除。它是否知情，只有程序自己知道。",
  ],
});

export const OF_PROGRAMS: Tellers = {
  "outside-holds": ({ sentence }) => ({
    title: sentence(),
    why: ["Why?", "为什么？"],
  }),
  "outside-lost": loss,
  "outside-dropped": loss,
  "outside-deleted": loss,
  "outside-revoked": loss,
  "outside-overwritten": explained,
  "outside-forgotten": loss,
  "outside-stuck": explained,
  "outside-write": explained,
};
