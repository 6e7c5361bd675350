/** Every system's picture at once, for an exported image. A page loads only the system that it shows. */
import { picturedIn, type PicturedSystem, present } from "../../../engine/index.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { viewAt } from "../../shared/view/replayed.ts";
import type { HeadlineOf } from "./headline/choose.ts";
import { headlineOf } from "./headline/headline.ts";
import { redisHeadline } from "./headline/redis-headline.ts";
import { registerHeadline } from "./headline/register-headline.ts";
import { zooKeeperHeadline } from "./headline/zookeeper-headline.ts";
import { etcdStack } from "./stack/etcd/stack.ts";
import { etcdLockScenes } from "./stack/folded/etcd-scenes.ts";
import { terminalScenes } from "./stack/lesson/terminal-scenes.ts";
import { plainScenes } from "./stack/plain/scenes.ts";
import { redisScenes } from "./stack/redis/scenes.ts";
import { redisStack } from "./stack/redis/stack.ts";
import { registerScenes } from "./stack/register/scenes.ts";
import { registerStack } from "./stack/register/stack.ts";
import type { SceneMaker } from "./stack/replayed-scene.ts";
import type { StackSystem } from "./stack/stack-model.ts";
import { zooKeeperScenes } from "./stack/zookeeper/scenes.ts";
import { zooKeeperStack } from "./stack/zookeeper/stack.ts";

interface DrawnSystem {
  readonly stack: StackSystem;
  readonly headline: HeadlineOf;
  readonly scenes: SceneMaker;
}

const SYSTEMS: Readonly<Record<PicturedSystem, DrawnSystem>> = {
  etcd: { stack: etcdStack, headline: headlineOf, scenes: etcdLockScenes },
  redis: { stack: redisStack, headline: redisHeadline, scenes: redisScenes },
  zookeeper: { stack: zooKeeperStack, headline: zooKeeperHeadline, scenes: zooKeeperScenes },
  register: { stack: registerStack, headline: registerHeadline, scenes: registerScenes },
};

export const drawnSystemOf = (view: Mirror): DrawnSystem => SYSTEMS[present(picturedIn(view), "a run with a picture")];

export const replayedScene: SceneMaker = (moment, ...rest) => {
  if (moment.scene?.hides?.includes("details")) return plainScenes(moment, ...rest);
  const view = viewAt(moment.replay, moment.at);
  return (view.lab === null && view.etcd !== null ? terminalScenes : drawnSystemOf(view).scenes)(moment, ...rest);
};
