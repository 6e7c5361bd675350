/** When a fault strikes: those facts of stories that can be known of real programs, in words. */
import { fromText } from "../../etcd/api/bytes.ts";
import type { ProcessId } from "../../sim/command.ts";
import { all, type Fact, isSo, not } from "../../story/facts.ts";
import { keyText, shortText } from "../../systems/etcd/fold/text.ts";
import { VALUE_SHOWN } from "../../systems/etcd/view.ts";
import { meaningOf, type Phrases, splitAt } from "./phrases.ts";
import type { Scene } from "./scene.ts";
import { memberNamed } from "./targets.ts";

export type Condition = (scene: Scene) => boolean;
/** Who "a client" is, only the scene tells. */
type Stated = Fact | ((scene: Scene) => Fact);

export function conditionOf(text: string, members: number): Condition {
  const facts = splitAt(" and ", text).map((part) => meaningOf(part, factPhrases(members), "fact"));
  return (scene) => facts.every((fact) => isSo(typeof fact === "function" ? fact(scene) : fact, scene.film, 0));
}

export function factPhrases(members: number): Phrases<Stated> {
  const ofMember =
    (is: "leads" | "follows" | "runs" | "frozen" | "down") =>
    (number: string): Fact => ({ is, who: memberNamed(number, members) });
  return {
    "a client holds the lock": () => anyClaim(holds),
    "a client holds LOCK": (lock) => anyClaim(holds, lock),
    "a client waits for the lock": () => anyClaim((who) => ({ is: "next", who })),
    "a client waits for LOCK": (lock) => anyClaim((who) => ({ is: "next", who }), lock),
    "a client has lost the lock": () => anyClaim((who) => all({ is: "expired", who }, { is: "believes", who })),
    "nobody holds the lock": () => (scene) => not(anyClaim(holds)(scene)),
    "key KEY exists": (key) => not(keyIs(key, null)),
    "key KEY is missing": (key) => keyIs(key, null),
    "key KEY is VALUE": (key, value) => keyIs(key, shortText(fromText(value), VALUE_SHOWN)),
    "there is a leader": () => not({ is: "leaderless" }),
    "there is no leader": () => ({ is: "leaderless" }),
    "there is no majority": () => not({ is: "majority" }),
    "a member asks for votes": () => ({ is: "asks" }),
    "nN leads": ofMember("leads"),
    "nN follows": ofMember("follows"),
    "nN runs": ofMember("runs"),
    "nN is paused": ofMember("frozen"),
    "nN is down": ofMember("down"),
  };
}

function holds(who: ProcessId): Fact {
  return all({ is: "holds", who }, { is: "believes", who });
}

function keyIs(key: string, value: string | null): Fact {
  return { is: "key", key: keyText(fromText(key)), value };
}

function anyClaim(fact: (who: ProcessId) => Fact, lock?: string): (scene: Scene) => Fact {
  const isMeant = (name: string): boolean => lock === undefined || lock === name || lock === `${name}/`;
  return ({ claims }) => ({
    is: "any",
    facts: claims.flatMap((claim) => (isMeant(claim.lock) ? [fact(claim.id as ProcessId)] : [])),
  });
}
