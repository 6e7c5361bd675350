/**
 * The fixed timestamp lock. It retries at once if the key has gone, and deletes the key only if it is still its own.
 */
import { RELEASE_SCRIPT } from "../../../systems/redis/core/recipes.ts";
import { variantOf } from "../../variant.ts";
import { DONE, getStep, PUBLISHED } from "./published.ts";

export const FIXED = variantOf(PUBLISHED, {
  id: "redis-timestamp-mended",
  without: ["get-nil"],
  steps: {
    get: getStep({ to: "stamp" }),
    release: {
      act: ({ params, ownLockValue }) => ({
        do: "call",
        request: { args: ["EVAL", RELEASE_SCRIPT, "1", params.lock, ownLockValue ?? ""] },
      }),
      then: () => DONE,
    },
  },
});
