/** Asks for confirmation before an action that would disrupt connected external clients. */
import { create } from "zustand";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import type { Speed } from "../../shared/speed.ts";
import type { GatewayPlayer } from "./player.ts";

/** In order of severity. If one click causes several, the dialog shows the worst. */
const DISRUPTIONS = ["pause", "slower", "faster", "back", "discard", "leave"] as const;
export type Disruption = (typeof DISRUPTIONS)[number];

interface Confirmation {
  readonly disruption: Disruption;
  readonly answers: readonly ((yes: boolean) => void)[];
}

export const useConfirmation = create<{ readonly question: Confirmation | null }>(() => ({ question: null }));

export function answer(yes: boolean): void {
  const { question } = useConfirmation.getState();
  useConfirmation.setState({ question: null });
  for (const one of question?.answers ?? []) one(yes);
}

function ask(disruption: Disruption): Promise<boolean> {
  return new Promise((resolve) =>
    useConfirmation.setState(({ question }) => ({
      question: {
        disruption: DISRUPTIONS.findLast((one) => one === disruption || one === question?.disruption) ?? disruption,
        answers: [...(question?.answers ?? []), resolve],
      },
    })),
  );
}

/** This wraps the player, so that the player's own pause at an invariant violation needs no confirmation. */
export function withConfirmation(player: GatewayPlayer): LivePlayback {
  const stops = (): Disruption | null => (readRunState(player.runId).playing ? "pause" : null);
  /** An unrecorded part is lost by going back, whether or not an external client is connected. */
  const goesBack = (to = 0): Disruption => {
    const { headAt, recordEndsAt = headAt } = readRunState(player.runId);
    return recordEndsAt < headAt && to < headAt ? "discard" : "back";
  };
  const disruptions: { readonly [Name in keyof LivePlayback]?: (first: never) => Disruption | null } = {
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
        const disruption = disruptions[name]?.(args[0] as never) ?? null;
        const asks = disruption !== null && (player.hasPrograms || disruption === "discard");
        return asks ? ask(disruption).then((yes) => yes && member.apply(player, args)) : member.apply(player, args);
      };
    },
  });
}
