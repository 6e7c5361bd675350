/**
 * Keeps the player's own attempts at each challenge. The browser has those of all tabs, and each tab remembers its own. A
 * link's answer is never saved.
 */
import { challengeStepId } from "../../../engine/api/replay.ts";
import { type Answer, fingerprintOf, type NamedChallenge, parseAnswer } from "../../shared/challenge/file.ts";
import { KeptWork } from "../../shared/kept-work.ts";
import { readStored, writeStored } from "../../shared/storage.ts";
import type { Opened } from "./claims.tsx";

/**
 * Moves fit only the revision that they were made in, and a key without a revision is the first one's. A repair is
 * judged again whenever it opens, so all revisions share it.
 */
function keyOf({ source, challenge, revision = 1 }: NamedChallenge): string {
  const step = challengeStepId(typeof source === "string" ? source : fingerprintOf(source));
  return `lockstep-attempt:${step}${revision === 1 || challenge.kind === "fix" ? "" : `@${revision}`}`;
}

export class SavedAttempts {
  /** The attempt with which the page opens. */
  readonly first: Answer | undefined;
  readonly #key: string;
  readonly #kept: KeptWork<Answer>;

  constructor(named: NamedChallenge) {
    const parse = (stored: unknown): Answer | undefined => {
      const parsed = parseAnswer(named.challenge, stored);
      return parsed.ok ? parsed.value : undefined;
    };
    this.#key = keyOf(named);
    this.#kept = new KeptWork(this.#key, parse);
    const inTab = readStored("sessionStorage", this.#key);
    // A new tab starts "Break it" on an empty board, because earlier moves would give the outcome away.
    this.first = inTab === undefined && named.challenge.kind === "fix" ? this.#kept.other() : parse(inTab);
  }

  /** An attempt from another tab, open or closed. */
  other(): Answer | undefined {
    return this.#kept.other();
  }

  /** A change to anybody else's answer begins another attempt, and leaves the player's own in storage. */
  open({ origin, answer }: Opened): void {
    const own = origin === "player" ? answer : undefined;
    this.#kept.show(own);
    if (own !== undefined) writeStored("sessionStorage", this.#key, own);
  }

  /**
   * @param attempt undefined if the player has started again
   * @returns false if storage is blocked or full
   */
  save(attempt: Answer | undefined): boolean {
    writeStored("sessionStorage", this.#key, attempt ?? null);
    return this.#kept.save(attempt);
  }
}
