/** Redis in the whole stack: a primary that answers at once, replicas that follow, and a sentinel. */
import { present, processName } from "../../../../../engine/index.ts";
import type { ClientRow } from "../../../stage/lock/card-model.ts";
import { clientModels, type Trouble } from "../../model/card-models.ts";
import { marksAmong } from "../../model/follow.ts";
import type { StackSystem } from "../../model/stack-model.ts";
import { redisChain } from "./chains.ts";
import { allWrites, keyOn, primaryFault, primaryOf } from "./facts.ts";
import { redisLanes } from "./lanes.ts";
import { REDIS_PROGRAMS, redisTrouble } from "./programs.ts";
import { redisSteps, redisToken } from "./step-text.ts";
import { keyIdOf, redisKey, redisStore } from "./store.ts";

export const redisStack: StackSystem = (view, language, options = {}) => {
  const { lang } = language;
  const { followed = null, isStepping = false, showsEveryWrite = isStepping } = options;
  const chain = redisChain(view, showsEveryWrite);
  // The only server has taken its key with it, unless the lock's queue says that it is on disk.
  const isErased = view.memberIds.length === 1 && primaryFault(view) === "down" && view.lab?.queue.length === 0;
  const key = isErased ? undefined : keyOn(view, primaryOf(view));
  const keys = key === undefined ? [] : [redisKey(view, key, lang)];
  const troubleOf = ({ client }: ClientRow): Trouble => redisTrouble(view, client, lang);
  return {
    cards: clientModels(view, present(view.lab, "lock clients"), {
      ...options,
      language,
      programs: REDIS_PROGRAMS,
      troubleOf,
    }),
    lanes: redisLanes(view, language),
    store: redisStore(view, keys, language),
    keys,
    followed,
    marks: marksAmong(
      followed,
      allWrites(view).map((write) => ({ ...write, keys: [keyIdOf(write)] })),
    ),
    chain,
    steps: chain === null ? [] : redisSteps(chain, view, lang),
    nameOf: processName,
    tokenOf: (hop, legs) => redisToken(view, lang, hop, legs),
    renewedAt: () => 0,
  };
};
