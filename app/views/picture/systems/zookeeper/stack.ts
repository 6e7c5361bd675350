/** ZooKeeper in the whole stack: sequential znodes that live as long as their sessions, on a replicated log. */
import { present, processName } from "../../../../../engine/index.ts";
import type { ClientRow } from "../../../stage/lock/card-model.ts";
import { clientModels, type Trouble } from "../../model/card-models.ts";
import { marksAmong } from "../../model/follow.ts";
import type { StackSystem } from "../../model/stack-model.ts";
import { zooKeeperChain, zooKeeperSteps, zooKeeperToken } from "./chains.ts";
import { zooKeeperOf } from "./entries.ts";
import { zooKeeperLanes } from "./lanes.ts";
import { ZOOKEEPER_PROGRAMS, zooKeeperTrouble } from "./programs.ts";
import { znodeKey, zooKeeperStore } from "./store.ts";

export const zooKeeperStack: StackSystem = (view, language, options = {}) => {
  const { lang } = language;
  const { followed = null, isStepping = false, showsEveryWrite = isStepping } = options;
  const { entries, libraries } = zooKeeperOf(view);
  const lab = present(view.lab, "lock clients");
  const chain = zooKeeperChain(view, showsEveryWrite);
  const keys = lab.queue.map((znode, place) => znodeKey(view, znode, place, lang));
  const troubleOf = ({ client }: ClientRow): Trouble => zooKeeperTrouble(view, client, lang);
  return {
    cards: clientModels(view, lab, { ...options, language, programs: ZOOKEEPER_PROGRAMS, troubleOf }),
    lanes: zooKeeperLanes(view, language),
    store: zooKeeperStore(view, keys, lang),
    keys,
    followed,
    marks: marksAmong(followed, [...entries.values()]),
    chain,
    steps: chain === null ? [] : zooKeeperSteps(chain, view, language),
    nameOf: processName,
    tokenOf: (hop, legs) => zooKeeperToken(view, lang, hop, legs),
    renewedAt: (client) => libraries.get(client)?.pingedAt ?? 0,
  };
};
