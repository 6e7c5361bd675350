/** Names a lock client's next request or wait in plain words. It needs no listing, so the first picture can have it. */
import { isDown, type LabClientView, type LabView, type ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { STACK_MESSAGES } from "./messages.ts";

export const REQUEST_MESSAGES = defineMessages({
  en: {
    start: "start",
    wait: "wait for a change",
    sleep: "wait a while",
    readCounter: "read the counter",
    work: "do the work",
    writeCounter: "write the counter",
    write: "write the result",
    giveUp: "give up",
  },
  zh: {
    start: "启动",
    wait: "等待变更",
    sleep: "稍等片刻",
    readCounter: "读取计数器",
    work: "执行业务",
    writeCounter: "写入计数器",
    write: "写入结果",
    giveUp: "放弃",
  },
});

/** A system's words for the steps of its programs. The steps of the critical section are the same everywhere. */
export interface ProgramWords {
  /** The steps that neither send a request nor wait. */
  readonly local: readonly string[];
  /** The request of a step, or the one that a local step leads to. A null step is the program's start. */
  readonly requestAt: (
    step: string | null,
    client: LabClientView,
    lab: Pick<LabView, "goal">,
    lang: Lang,
  ) => string | undefined;
}

type Phrases = Readonly<Record<string, keyof typeof REQUEST_MESSAGES.en>>;

const SHARED: Phrases = {
  pause: "sleep",
  "counter-read": "readCounter",
  compute: "work",
  work: "work",
  check: "write",
  write: "write",
};

const WITH_COUNTER: Phrases = { ...SHARED, work: "readCounter", check: "writeCounter", write: "writeCounter" };

/** With a counter, `work` only decides whether another increment follows. */
export function localStepsOf({ clients }: LabView, { local }: ProgramWords): Record<ProcessId, string[]> {
  return Object.fromEntries(
    clients.map(({ id, usesCounter }) => [id, [...local, "check", ...(usesCounter ? ["work"] : [])]]),
  );
}

/**
 * Null if the client will do nothing more.
 * @param lineOf for a user's program, the text of a step's line
 */
export function nextRequestOf(
  client: LabClientView,
  lab: Pick<LabView, "goal" | "isEndless">,
  { requestAt }: ProgramWords,
  lang: Lang,
  lineOf?: (step: string) => string | undefined,
): string | null {
  const messages = REQUEST_MESSAGES[lang];
  const { threads, usesCounter, state } = client;
  const main = threads.find(({ name }) => name === "main");
  if (state === "failed") return null;
  const first = requestAt(null, client, lab, lang) ?? messages.start;
  if (main === undefined) return first;
  const { step } = main;
  if (step === null) return lab.isEndless ? first : null;
  if (lineOf !== undefined) return lineOf(step) ?? messages.wait;
  const shared = (usesCounter ? WITH_COUNTER : SHARED)[step];
  return shared === undefined ? (requestAt(step, client, lab, lang) ?? step) : messages[shared];
}

/** What a client's program does. */
export type Doing = { readonly is: "next" | "now"; readonly request: string } | { readonly is: "finished" | "down" };

export function doingOf(...args: Parameters<typeof nextRequestOf>): Doing {
  const [{ threads, liveness }] = args;
  const request = nextRequestOf(...args);
  if (isDown(liveness)) return { is: "down" };
  if (request === null) return { is: "finished" };
  const waits = threads.find(({ name }) => name === "main")?.waits ?? "held";
  return { is: waits === "held" || liveness === "paused" ? "next" : "now", request };
}

export function doingText(doing: Doing, lang: Lang): string {
  const messages = STACK_MESSAGES[lang];
  if ("request" in doing) return messages[doing.is](doing.request);
  return doing.is === "finished" ? messages.finished : "";
}
