/** A variant that deletes the key only if it has not expired. A late owner then deletes its successor's key. */
import { isTimestampExpired } from "../../../systems/redis/core/recipes.ts";
import { type RedisRequest, valueOf } from "../../../systems/redis/driver.ts";
import { workSteps } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import { DONE, PUBLISHED, type Timestamp, wallMs } from "./published.ts";

export const IF_LIVE = variantOf(PUBLISHED, {
  id: "redis-timestamp-if-live",
  steps: {
    ...workSteps<Timestamp, RedisRequest>({ done: "look", lost: "look" }),
    look: {
      act: ({ params }) => ({ do: "call", request: { args: ["GET", params.lock] } }),
      then: (_l, got, here) => {
        const shown = got.type === "answer" ? valueOf(got.body) : null;
        return shown === null || isTimestampExpired(String(shown), wallMs(here)) ? DONE : { to: "release" };
      },
    },
  },
});
