/** Every system's picture at once, for an exported image. A page loads only the system that it shows. */
import { picturedIn, type PicturedSystem, present } from "../../../engine/index.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { viewAt } from "../../shared/view/replayed.ts";
import type { HeadlineOf } from "./headline/choose.ts";
import { headlineOf } from "./headline/headline.ts";
import { redisHeadline } from "./headline/redis-headline.ts";
import { registerHeadline } from "./headline/register-headline.ts";
import { zooKeeperHeadline } from "./headline/zookeeper-headline.ts";
import { etcdStack } from "./systems/etcd/stack.ts";
import { etcdLockScenes } from "./layouts/folded/etcd-scenes.ts";
import { memberScenes } from "./layouts/lesson/member-scenes.ts";
import { terminalScenes } from "./layouts/lesson/terminal-scenes.ts";
import { tourScenes } from "./layouts/tour/scenes.ts";
import { redisScenes } from "./layouts/redis-scenes.ts";
import { redisStack } from "./systems/redis/stack.ts";
import { registerScenes } from "./layouts/ring/scenes.ts";
import { registerStack } from "./systems/register/stack.ts";
import type { SceneMaker } from "./replayed-scene.ts";
import type { StackSystem } from "./model/stack-model.ts";
import { zooKeeperScenes } from "./layouts/zookeeper-scenes.ts";
import { zooKeeperStack } from "./systems/zookeeper/stack.ts";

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
  if (moment.scene?.hides?.includes("details")) return tourScenes(moment, ...rest);
  if (moment.staging?.hasOnlyMembers) return memberScenes(moment, ...rest);
  const view = viewAt(moment.replay, moment.at);
  return (view.lab === null && view.etcd !== null ? terminalScenes : drawnSystemOf(view).scenes)(moment, ...rest);
};
