/**
 * The frame's end of the embed protocol. A sandboxed frame's origin is "null", so origins cannot identify a peer. The
 * parent passes in one MessagePort instead, and all further messages use it.
 */
import * as v from "valibot";
import { type Answer, type FetchedFile, VERSION } from "../../sdk/protocol.ts";
import { RequestError } from "./content.ts";

const WAITING_MAX = 50;
/** Rate limits per second: the requests that are executed, and those that are answered at all. */
const ACCEPTED_MAX = 200;
const ANSWERED_MAX = 2_000;

export type RequestResult = Omit<Extract<Answer, { type: "done" }>, "id" | "type">;

export function waitForHandshake(): Promise<MessagePort> {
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
      // Only a host that asks gets this, because others expect `ready` first.
      if (data.loading === true) port.postMessage({ type: "loading" });
      resolve(port);
    });
  });
}

const FetchedFileSchema = v.object({
  type: v.literal("file"),
  url: v.string(),
  status: v.number(),
  file: v.exactOptional(v.blob()),
});

/** A frame with `src` has nothing to show without its file, so it ignores any other message until then. */
export function waitForFile(port: MessagePort): Promise<FetchedFile> {
  return new Promise((resolve) => {
    port.onmessage = ({ data }) => v.is(FetchedFileSchema, data) && resolve(data);
  });
}

/** Executes requests one at a time, and answers each with its id. */
export function requestQueue(execute: (message: unknown) => Promise<RequestResult>, send: (answer: Answer) => void) {
  let tail = Promise.resolve();
  let [waiting, came, since] = [0, 0, 0];
  return (message: unknown, nowMs: number): void => {
    if (nowMs - since >= 1_000) [came, since] = [0, nowMs];
    came += 1;
    if (came > ANSWERED_MAX) return;
    const id = idOf(message);
    if (came > ACCEPTED_MAX || waiting >= WAITING_MAX)
      return send({ type: "refused", id, rule: "too-many", figures: { waiting: WAITING_MAX, aSecond: ACCEPTED_MAX } });
    waiting += 1;
    tail = tail.then(async () => {
      try {
        send({ type: "done", id, ...(await execute(message)) });
      } catch (error) {
        const { refusal } =
          error instanceof RequestError ? error : new RequestError({ rule: "failed", why: String(error) });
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
