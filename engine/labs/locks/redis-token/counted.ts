/** The token lock with a fencing token, which a Lua script increments in a second key. */
import { MS } from "../../../base/units.ts";
import { acquireFencedCommand } from "../../../systems/redis/core/recipes.ts";
import { variantOf } from "../../variant.ts";
import { acquireStep, PUBLISHED } from "./published.ts";

export const COUNTED = variantOf(PUBLISHED, {
  id: "redis-token-counted",
  steps: {
    acquire: acquireStep(
      ({ params: { lock, ttl }, ownLockValue }) => acquireFencedCommand(lock, `${lock}:count`, ownLockValue, ttl / MS),
      String,
    ),
  },
});
