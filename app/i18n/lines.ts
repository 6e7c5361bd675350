/** Names a line of a program. A pasted module and its driver each count their lines from 1. */
import type { Place } from "../../engine/api/lock-labs.ts";

export const lineEn = ({ file, line }: Place): string => `${file === "driver" ? "driver " : ""}line ${line}`;
export const lineZh = ({ file, line }: Place): string => `${file === "driver" ? "驱动程序" : ""}第 ${line} 行`;
