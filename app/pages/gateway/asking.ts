/** What would harm the programs that are connected waits until the reader has been told how. */
import { create } from "zustand";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import type { Speed } from "../../shared/speed.ts";
import type { GatewayPlayer } from "./player.ts";

/** The worst last: one click may ask for several. */
const HARMS = ["pause", "slower", "faster", "back", "discard", "leave"] as const;
export type Harm = (typeof HARMS)[number];

interface Question {
  readonly harm: Harm;
  readonly answers: readonly ((yes: boolean) => void)[];
}

export const useQuestion = create<{ readonly question: Question | null }>(() => ({ question: null }));

export function answer(yes: boolean): void {
  const { question } = useQuestion.getState();
  useQuestion.setState({ question: null });
  for (const one of question?.answers ?? []) one(yes);
}

function ask(harm: Harm): Promise<boolean> {
  return new Promise((resolve) =>
    useQuestion.setState(({ question }) => ({
      question: {
        harm: HARMS.findLast((one) => one === harm || one === question?.harm) ?? harm,
        answers: [...(question?.answers ?? []), resolve],
      },
    })),
  );
}

/** Around the player, not in it: where it stops by itself, at a broken rule, it asks nobody. */
export function asking(player: GatewayPlayer): LivePlayback {
  const stops = (): Harm | null => (readWorld(player.world).playing ? "pause" : null);
  /** An unrecorded part is lost by going back, whether or not a program is connected. */
  const goesBack = (to = 0): Harm => {
    const { headAt, recordEndsAt = headAt } = readWorld(player.world);
    return recordEndsAt < headAt && to < headAt ? "discard" : "back";
  };
  const harms: { readonly [Name in keyof LivePlayback]?: (first: never) => Harm | null } = {
    pause: stops,
    toggle: stops,
    step: stops,
    whatIf: stops,
    setSpeed: (speed: Speed) => (speed === 1 ? null : Number(speed) < 1 ? "slower" : "faster"),
    seek: goesBack,
    stepBack: () => goesBack(),
    switchBranch: () => goesBack(),
    restart: () => "leave",
    openStory: () => "leave",
    loadLink: () => "leave",
  };
  return new Proxy(player, {
    get(_, name: keyof LivePlayback) {
      const member: unknown = Reflect.get(player, name);
      if (typeof member !== "function") return member;
      return (...args: never[]): unknown => {
        const harm = harms[name]?.(args[0] as never) ?? null;
        const asks = harm !== null && (player.hasPrograms || harm === "discard");
        return asks ? ask(harm).then((yes) => yes && member.apply(player, args)) : member.apply(player, args);
      };
    },
  });
}
