import type { ProcessId } from "../../bus/command.ts";
import type { Account } from "../../trace/account.ts";
import type { Namer } from "../../trace/names.ts";
import type { Note, QuorumView } from "../../trace/view.ts";
import type { Fact } from "../facts.ts";
import type { Localized } from "../story.ts";

/** One event in words. The title describes one instant, so it cannot become false. */
export interface Narration {
  readonly title: Localized;
  readonly text?: Localized | undefined;
  /** The facts that the text states. A story shows it only while they hold, and tests check them against the run. */
  readonly claims?: readonly Fact[];
  /** For an answer to the console: a further claim, which holds once the answer has been printed. */
  readonly printed?: Fact;
  /** How much the event deserves a caption. Without a rank it gets none. */
  readonly rank?: "violation" | "fault" | "change" | "routine";
  /** The part of the stage that the event concerns. Default: its process. */
  readonly highlight?: "lock" | "file";
  /** The ids of related stories. */
  readonly related?: readonly string[];
}

/** An event, with what is needed to word it. */
export interface Narrated extends Note {
  readonly quorum?: QuorumView | null;
  readonly account: Account;
  readonly who: ProcessId;
  readonly name: string;
  /** It gives a member's name in the form that suits a title or a text, whichever is being worded. */
  readonly nameOf: (id: Note["figures"][string] | undefined) => string;
  /** True if this user caused the event, rather than a story or the author of a shared link. */
  readonly byUser: boolean;
}

/** By the event's name. An entry returns null for a variant of its event that it does not word. */
export type Narrations = Readonly<Record<string, (event: Narrated) => Narration | null>>;

/** The sentences one after the other. Those that do not apply are left out. */
export function sentences(...all: readonly (Localized | false | null | undefined)[]): Localized | undefined {
  const given = all.filter((one) => typeof one === "object" && one !== null);
  return given.length === 0 ? undefined : [given.map(([en]) => en).join(" "), given.map(([, zh]) => zh).join("")];
}

export const goalName = ({ subject }: Account): Localized =>
  subject === "lead" ? ["the job", "任务"] : ["the lock", "锁"];

/** Whether the cluster can commit, and the facts that the text states. */
export function quorumText(
  { leader, together, all, needs }: QuorumView,
  nameOf: Namer,
): Required<Pick<Narration, "claims">> & { readonly text: Localized } {
  if (leader !== null)
    return {
      text: [
        `${nameOf(leader)} leads. With ${together} of ${all} it has a quorum.`,
        `${nameOf(leader)} 是领导者。${all} 台中有 ${together} 台在一起，构成多数派。`,
      ],
      claims: [
        { is: "leads", who: leader },
        { is: "reaches", who: leader, count: together },
        { is: "not", fact: { is: "leaderless" } },
      ],
    };
  if (together < needs)
    return {
      text: [
        `Quorum is lost: fewer than ${needs} of the ${all} servers reach each other. They can neither elect a leader nor commit a new write.`,
        `多数派已不存在：${all} 台服务器中，互相连通的不足 ${needs} 台。既选不出领导者，也无法提交新的写入。`,
      ],
      claims: [{ is: "not", fact: { is: "majority" } }],
    };
  return {
    text: [
      "There is no working leader, but a quorum of servers is connected, so they can hold an election.",
      "目前没有能正常工作的领导者，但多数派服务器彼此连通，可以举行选举。",
    ],
    claims: [{ is: "leaderless" }, { is: "majority" }],
  };
}

const NOT_RENEWED: Readonly<Record<string, Localized>> = {
  paused: ["is paused", "处于停顿中"],
  down: ["has crashed", "已宕机"],
  isolated: ["is isolated", "被隔离了"],
};

/** Why a client's lease was not renewed, from the fault that the event names. */
export function expiryCause({ name, figures, account }: Narrated): Localized {
  if (account.hasDeadlines) return ["Its deadline has passed.", "它的期限已过。"];
  const [en, zh] = NOT_RENEWED[String(figures["fault"])] ?? [];
  return en === undefined
    ? ["It was not renewed in time.", "没有及时续约。"]
    : [`It was not renewed in time, and ${name} ${en}.`, `没有及时续约，${name} ${zh}。`];
}
