/** English of the comparisons. */
import { seconds } from "../axis.ts";

const all = (of: number): string => (of === 2 ? "Both" : `All ${of}`);

export const COMPARE_EN = {
  about: "The same fault on each lock, on one time axis, and which to take when.",
  pauseAbout: "On each, A freezes one step before its write, and wakes up long after.",
  oneAxis: "Each row is a run of its own. All share one time axis.",
  fence: (lost: number, saved: number, of: number): string =>
    saved === of
      ? "No lock saves the file. A fencing token does."
      : `${lost} of ${of} ${lost === 1 ? "loses" : "lose"} an update. A fencing token saves ${saved < lost ? saved : lost === 1 ? "it" : "each"}.`,
  wrong: (count: number, of: number, where: string, how: string) =>
    `${count === of ? all(of) : `${count} of ${of}`} ${count === 1 ? "goes" : "go"} wrong${where && `, on ${where}`}${how && `: ${how}`}.`,
  idle: (least: number, most: number) =>
    `All are safe, but the lock lies idle for ${seconds(least)} to ${seconds(most)} seconds.`,
  wakeUps: (least: number, most: number) =>
    `All are safe. It takes from ${least} to ${most.toLocaleString("en")} wake-ups.`,
  safe: (of: number) => `${all(of)} stay safe.`,
  expires: (span: number) => `expires after ${seconds(span)} s`,
  idleTimeout: (span: number) => `idle timeout set to ${seconds(span)} s`,
  noExpiry: "no expiry",
  synchronous: "synchronous replication",
  asynchronous: "asynchronous replication",
  durable: "every write on disk",
  volatile: "no persistence",
  open: "no fence",
  fenced: "with a fence",
  lost: "update lost",
  kept: "update kept",
  asTable: "The same as a table",
  columns: ["Run", "What happens, in seconds", "No live holder", "Messages", "Wake-ups"],
  faults: "What else can happen",
  faultsAbout:
    "Each verdict is that of one run, and opens it. Other settings can end otherwise: a column’s title leads to them. The waits follow from each lock’s expiry.",
  lock: "Lock",
  notRun: "not run",
  which: "Which to take when",
  whichAbout:
    "Ask first what two holders would cost. If only some double work, take what you already run. If damaged data, the storage must check a token or a version, whatever the lock.",
  duty: "Your program must: ",
  within: "Compare: ",
  others: "All comparisons",
  play: "Open a row to run it yourself.",
};
