/** Whom a fault strikes. It is looked up at that moment; while it is nobody, the fault waits. */
import type { ProcessId } from "../../sim/command.ts";
import { SEATS } from "../../systems/etcd/outside/view.ts";
import { FaultProblem, type Phrases } from "./phrases.ts";
import type { Scene } from "./scene.ts";

export type Target = (scene: Scene) => readonly ProcessId[];

export const everyMember: Target = ({ members }) => members.map(({ id }) => id);

const followers: Target = ({ members, leader }) =>
  leader === null ? [] : members.flatMap(({ id, liveness }) => (id !== leader && liveness === "running" ? [id] : []));

export function memberNamed(number: string, members: number): ProcessId {
  if (Number(number) >= 1 && Number(number) <= members) return `n${Number(number)}` as ProcessId;
  throw new FaultProblem(`There is no n${number}: the members are n1 to n${members}.`);
}

export function memberPhrases(members: number): Phrases<Target> {
  return {
    "the leader":
      () =>
      ({ leader }) =>
        leader === null ? [] : [leader],
    "a follower": () => (scene) => followers(scene).slice(0, 1),
    "the followers": () => followers,
    "every member": () => everyMember,
    nN(number) {
      const id = memberNamed(number, members);
      return () => [id];
    },
  };
}

export const CLIENT_PHRASES: Phrases<Target> = {
  "the holder":
    () =>
    ({ claims }) => [...new Set(claims.flatMap(({ state, client }) => (state === "holds" ? [client] : [])))],
  "every client": () => () => SEATS,
  "client NAME":
    (name) =>
    ({ programs }) =>
      programs.flatMap((one) => (one.program === name || one.name === name ? [one.id] : [])),
};
