/** What a scene is made from: one view of a run, and the room, language and font in which it is drawn. */
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { StackModel } from "../model/stack-model.ts";
import type { Layout } from "./layout.ts";
import type { Ruler } from "../marks/text-fit.ts";

export interface Moment {
  readonly view: Mirror;
  readonly model: StackModel;
  readonly layout: Layout;
  readonly language: Language;
  readonly ruler: Ruler;
}
