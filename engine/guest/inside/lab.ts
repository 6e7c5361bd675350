/** `lockstep/lab`. Its published types document it. */
import type * as Published from "../../../bin/lab.mjs";
import { bound, emit, expect, forget, type Section, state } from "./kernel.ts";
import { delay, tally } from "./timers.ts";

interface Answer {
  readonly n: number;
  readonly taken: boolean;
  readonly greatest: string | null;
  readonly value?: string;
}

const asked = new Map<number, (answer: Answer | null) => void>();
let connection: number | null = null;
let count = 0;
let enteredAt = 0;
let openSections = 0;

const openAround = (section: Section | null): number =>
  section === null ? 0 : Number(section.isOpen) + openAround(section.parent);

function connect(): number {
  const id = expect<"connected" | "received" | "closed">((input) => {
    if (input.type === "received") asked.get((input.data as Answer).n)?.(input.data as Answer);
    if (input.type !== "closed") return;
    forget(id);
    connection = null;
    for (const settle of asked.values()) settle(null);
  });
  emit({ type: "open", id, peer: "counter", address: "" }, 0);
  return id;
}

/** The counter serves every request without a token, so one that is no number must not pass for none. */
function textOf(token: unknown): string | null {
  if (token === undefined) return null;
  const text = typeof token === "string" || typeof token === "number" || typeof token === "bigint" ? String(token) : "";
  if (/^\d{1,19}$/.test(text)) return text;
  throw new TypeError("A fencing token must be a whole number that is not negative.");
}

function ask(request: object, token: unknown): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const data = { ...request, n: ++count, token: textOf(token) };
    const settle = (answer: Answer | null): void => {
      asked.delete(data.n);
      if (answer === null) reject(new Error("The connection to the counter broke."));
      else if (answer.taken) resolve(answer);
      else reject(new Error("The counter has seen a greater token."));
    };
    asked.set(data.n, bound(settle));
    emit({ type: "transmit", id: (connection ??= connect()), data });
  });
}

/** It ends relative to the entry, so that a pause does not prolong it. */
const work = (): Promise<void> => delay<void>(enteredAt + state.start.work - state.mono);

export const lab: typeof Published = {
  get me() {
    return state.start.me;
  },
  get servers() {
    return [...state.start.servers];
  },
  sleep: (ms) => delay<void>(ms),
  work,
  counter: {
    read: async (token) => Number((await ask({ type: "resource-read" }, token)).value),
    async write(value, token) {
      if (!Number.isSafeInteger(value)) throw new TypeError("The counter takes whole numbers.");
      await ask({ type: "resource-write", value: String(value) }, token);
    },
  },
  async critical<T>(section: () => T, signal?: Published.Signal): Promise<Awaited<T>> {
    if (typeof section !== "function") throw new TypeError("critical needs a function: critical(async () => { … })");
    if (signal?.aborted) throw signal.reason;
    const depth = openAround(state.section);
    const isSecond = openSections > depth;
    const own: Section = { parent: depth > 0 ? state.section : null, isOpen: true };
    openSections += 1;
    const leave = (): void => {
      if (!own.isOpen) return;
      own.isOpen = false;
      openSections -= 1;
      emit({ type: "leave" }, 0);
    };
    enteredAt = state.mono;
    signal?.addEventListener("abort", leave);
    try {
      await new Promise((resolve) => {
        const id = expect<"due">(() => resolve(forget(id)));
        emit({ type: "enter", id, isSecond, fallback: state.fallback });
      });
      const { timers } = tally;
      state.section = own;
      const result = await section();
      // A section that takes no time could hardly overlap another, whatever the lock does.
      if (tally.timers === timers && own.isOpen) await work();
      return result;
    } finally {
      leave();
    }
  },
};
