import { roundedSeconds } from "../axis.ts";

const all = (of: number): string => (of === 2 ? "Both" : `All ${of}`);

export const COMPARE_EN = {
  about: "The same fault on each lock, on one time axis, and how to choose a lock.",
  pauseAbout: "In each run, A pauses one step before its write and resumes much later.",
  oneAxis: "Each row is a separate run. All share one time axis.",
  fence: (lost: number, saved: number, of: number): string =>
    saved === of
      ? "No lock stops the stale write. A fencing token does."
      : `${lost} of ${of} ${lost === 1 ? "loses" : "lose"} an update. A fencing token saves ${saved < lost ? saved : lost === 1 ? "it" : "each"}.`,
  wrong: (count: number, of: number, where: string, how: string) =>
    `${count === of ? all(of) : `${count} of ${of}`} ${count === 1 ? "goes" : "go"} wrong${where && `, on ${where}`}${how && `: ${how}`}.`,
  idle: (least: number, most: number) =>
    `All are safe, but the lock is unused for ${roundedSeconds(least)} to ${roundedSeconds(most)} seconds.`,
  wakeUps: (least: number, most: number) => `All are safe, and need ${least} to ${most.toLocaleString("en")} wake-ups.`,
  safe: (of: number) => `${all(of)} stay safe.`,
  expires: (span: number) => `expires after ${roundedSeconds(span)} s`,
  idleTimeout: (span: number) => `idle timeout set to ${roundedSeconds(span)} s`,
  noExpiry: "no expiry",
  synchronous: "synchronous replication",
  asynchronous: "asynchronous replication",
  durable: "fsync on every write",
  volatile: "no persistence",
  open: "no fencing",
  fenced: "with fencing",
  lost: "update lost",
  kept: "update kept",
  servers: "servers",
  asTable: "Show as a table",
  columns: ["Run", "What happens, in seconds", "No live holder", "Messages", "Wake-ups"],
  faults: "Every fault, on every lock",
  faultsAbout:
    "Each row is a lock’s report card: a search of hundreds of runs for two holders, a wrong counter, or a client that makes no progress. It has the default settings, and fences reads and writes where the lock has tokens. A cell shows the worst of the three verdicts. “Unavoidable” means that a paused holder outlives its lease. A “Known bug” needs something that the search does not try, such as a clock that runs fast, which can break any lock with a lease. “Held” is not a proof. Open a lock to repeat its search and watch the failures.",
  noFault: "No fault",
  properties: { "stale-write": "wrong count", overlap: "two holders", "no-progress": "no progress" },
  throws: "the program throws",
  beyond: "beyond the search",
  comma: ", ",
  lock: "Lock",
  which: "Choosing a lock",
  whichAbout:
    "First ask what two simultaneous holders would cost. If the cost is only duplicate work, use the system that you already run. If it is corrupted data, the storage must check a version, or a fencing token on reads and writes, whichever lock you use.",
  duty: "Your client must: ",
  within: "Compare: ",
  others: "All comparisons",
  play: "Open a row to run it yourself.",
};
