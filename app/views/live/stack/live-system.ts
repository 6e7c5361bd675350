/** What a system adds to its picture in a live run. A story or an image needs none of it. */
import type { ComponentType } from "react";
import type { LogEntryView, ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { HeadlineOf } from "../../picture/headline/choose.ts";
import type { LogCursor } from "../../stage/log/model.ts";
import type { StepState } from "../../picture/model/chain.ts";
import type { ProgramWords } from "../../picture/model/next-request.ts";
import type { StackModel, StackSystem } from "../../picture/model/stack-model.ts";
import type { PopupProps } from "./frame/popups.tsx";

export interface FollowedText {
  readonly title: string;
  readonly detail: string;
  /** An entry's stages take the place of the detail. */
  readonly stages?: readonly { readonly state: StepState; readonly text: string }[];
  readonly entry?: LogEntryView;
}

/** One step of one client. */
export interface TakenStep {
  readonly before: Mirror;
  readonly after: Mirror;
  readonly client: ProcessId;
}

export interface StepNews {
  readonly did: string;
  /** It also invites the next step. */
  readonly title: string;
  /** Why the client gave up, and whether the step took long enough for a new leader. */
  readonly remark: string | null;
}

export interface LiveDetails {
  /** It replaces the system's headline, and has the rules that no first picture needs. */
  readonly headline?: HeadlineOf;
  /** Null if nothing is followed, or if the view no longer has it. */
  readonly followed: (view: Mirror, model: StackModel, language: Language) => FollowedText | null;
  readonly step: (step: TakenStep, lang: Lang) => StepNews | null;
}

export interface LiveSystem {
  readonly stack: StackSystem;
  readonly headline: HeadlineOf;
  /** Absent if its runs have no lock clients. */
  readonly programs?: ProgramWords;
  /** The first picture needs no words for following and stepping, so they load afterwards. */
  readonly loadDetails: () => Promise<{ readonly default: LiveDetails }>;
  /** The menu of the servers whose store can be shown. Without it, there is only one store. */
  readonly storeMenu?: (view: Mirror, model: StackModel, lang: Lang) => StoreMenu;
  /** For a screen reader. Default: the cell's label. */
  readonly describeCell?: (view: Mirror, cursor: LogCursor, cellId: string | undefined, language: Language) => string;
  /** Raft only stands in for its protocol, so the picture suggests no question that Raft's votes would answer. */
  readonly hidesRaft?: true;
  readonly Popups: ComponentType<PopupProps>;
}

export interface StoreMenu {
  /** The option with an empty value follows the default server. */
  readonly options: readonly { readonly value: string; readonly text: string }[];
  readonly warning?: string | undefined;
}
