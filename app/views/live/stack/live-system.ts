/** What a system adds to its picture in a live run. A story or an image needs none of it. */
import type { ComponentType } from "react";
import type { LogEntryView, ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { HeadlineOf } from "../../stage/headline/choose.ts";
import type { LogCursor } from "../../stage/log/model.ts";
import type { StepState } from "../../stage/stack/chain.ts";
import type { ProgramWords } from "../../stage/stack/next-request.ts";
import type { StackModel, StackSystem } from "../../stage/stack/stack-model.ts";
import type { PopupProps } from "./picture/popups.tsx";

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

export interface LiveSystem {
  readonly stack: StackSystem;
  readonly headline: HeadlineOf;
  readonly programs: ProgramWords;
  /** The headline of a followed key, lease or cell. Null if the view no longer has it. */
  readonly followedText: (view: Mirror, model: StackModel, language: Language) => FollowedText | null;
  /** What the servers made of the step's request. Null if that is not worth a word. */
  readonly stepEffect: (step: TakenStep, lang: Lang) => { readonly text: string; readonly isFailure?: true } | null;
  /** What else has happened on the way. */
  readonly stepRemark: (step: TakenStep, lang: Lang) => string | null;
  /** The menu of the servers whose store can be shown. Without it, there is only one store. */
  readonly storeMenu?: (view: Mirror, model: StackModel, lang: Lang) => StoreMenu;
  /** For a screen reader. Default: the cell's label. */
  readonly describeCell?: (view: Mirror, cursor: LogCursor, cellId: string | undefined, language: Language) => string;
  readonly Popups: ComponentType<PopupProps>;
}

export interface StoreMenu {
  /** The option with an empty value follows the default server. */
  readonly options: readonly { readonly value: string; readonly text: string }[];
  readonly warning?: string | undefined;
}
