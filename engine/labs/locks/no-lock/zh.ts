import type { EN } from "./en.ts";

export const ZH: typeof EN = {
  "lab.system.no-lock": "不加锁",
  "lab.variant.no-lock.published": "读取、加 1、写回",
  "lock.none.no-lock": "没有锁：计数器不受任何保护",
};
