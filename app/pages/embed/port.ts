/**
 * The frame's end of the protocol. A sandboxed frame's origin is "null", so nobody is known by origin: the parent hands in
 * a port, once, and all else goes through that.
 */
import { type Answer, VERSION } from "../../sdk/protocol.ts";
import { Refused } from "./show.ts";

const WAITING_MAX = 50;
/** In one second: so many are carried out, and so many answered at all. */
const TAKEN_MAX = 200;
const ANSWERED_MAX = 2_000;

export type Done = Omit<Extract<Answer, { type: "done" }>, "id" | "type">;

export function hello(): Promise<MessagePort> {
  return new Promise((resolve) => {
    addEventListener("message", function hear({ source, data, ports: [port] }) {
      if (source !== window.parent || port === undefined || data?.type !== "hello") return;
      if (!Number.isInteger(data.lockstep) || data.lockstep < 1)
        return port.postMessage({
          type: "refused",
          id: null,
          rule: "unknown-version",
          figures: { allowed: [VERSION] },
        });
      removeEventListener("message", hear);
      resolve(port);
    });
  });
}

/** Takes one message after the other, and answers each by its id. */
export function answering(carryOut: (message: unknown) => Promise<Done>, send: (answer: Answer) => void) {
  let tail = Promise.resolve();
  let [waiting, came, since] = [0, 0, 0];
  return (message: unknown, nowMs: number): void => {
    if (nowMs - since >= 1_000) [came, since] = [0, nowMs];
    came += 1;
    if (came > ANSWERED_MAX) return;
    const id = idOf(message);
    if (came > TAKEN_MAX || waiting >= WAITING_MAX)
      return send({ type: "refused", id, rule: "too-many", figures: { waiting: WAITING_MAX, aSecond: TAKEN_MAX } });
    waiting += 1;
    tail = tail.then(async () => {
      try {
        send({ type: "done", id, ...(await carryOut(message)) });
      } catch (error) {
        const { refusal } = error instanceof Refused ? error : new Refused({ rule: "failed", why: String(error) });
        send({ type: "refused", id, ...refusal });
      }
      waiting -= 1;
    });
  };
}

function idOf(message: unknown): Answer["id"] {
  const { id } = Object(message) as { readonly id?: unknown };
  return typeof id === "number" || (typeof id === "string" && id.length <= 100) ? id : null;
}
