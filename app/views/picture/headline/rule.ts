import type { ResourceWrite } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { Chain } from "../model/chain.ts";
import type { ElectionNews } from "./election-news.ts";
import type { LockSummary } from "./summary.ts";

export interface Headline {
  readonly title: string;
  readonly detail: string;
  /** `lock`: it only says who holds the lock. `alarm`: the lock has failed. `saved`: fencing has caught that. */
  readonly topic?: "lock" | "alarm" | "saved";
  /** The title is so short that the detail continues it, in the same type. */
  readonly isRunOn?: boolean;
  /** The title without its remark on the lock. Null if it has nothing else. Default: the title. */
  readonly event?: string | null;
  /** The detail says why the steps have stopped, so it is shown beside them. */
  readonly isReason?: boolean;
}

export interface Facts {
  readonly view: Mirror;
  readonly language: Language;
  readonly election: ElectionNews | null;
  /** Null in a run without lock clients. */
  readonly summary: LockSummary | null;
  /** The cause whose steps stand under the headline, if there are any. */
  readonly chain: Chain | null;
  /** The stale or refused write whose card is open. Its reads and writes are then the steps. */
  readonly incident: ResourceWrite | null;
}

/**
 * Returns null if it does not apply.
 * @param rest the headline that the later rules would choose
 */
export type Rule<Known = Facts> = (facts: Known, rest: () => Headline) => Headline | null;
