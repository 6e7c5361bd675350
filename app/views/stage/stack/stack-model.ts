/** The whole stack at one moment, as plain data: what the clients believe, the keys that decide it, and the cause. */
import type { EtcdView, ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { Followed } from "../../../shared/link/stack-focus.ts";
import { hasLock } from "../lock/card-model.ts";
import type { Chain } from "./chain.ts";
import { chainOf } from "./chains.ts";
import { clientModels } from "./card-models.ts";
import type { ClientModel } from "./client-model.ts";
import type { Marks } from "./follow.ts";
import { type KeyModel, keyModels, storeFacts } from "./key-model.ts";
import { marksOf } from "./marks.ts";
import { defaultMember, latestLeader, type MemberStore, storeOn } from "./member-store.ts";
import { namingOf } from "./naming.ts";
import { type StepModel, stepModels } from "./step-text.ts";

/** The user's choices. */
export interface StackOptions {
  /** The member whose store is shown. Default: one with the newest. */
  readonly member?: ProcessId | undefined;
  readonly followed?: Followed | undefined;
  readonly isStepping?: boolean | undefined;
  /** No write is routine. Default: while stepping. */
  readonly showsEveryWrite?: boolean | undefined;
  /** The text of a user's program. */
  readonly source?: string | undefined;
}

export interface StackModel {
  /** Empty in a run without lock clients. */
  readonly cards: readonly ClientModel[];
  readonly store: MemberStore;
  /** The lock's keys in that store. A run without lock clients may have thousands, so there only the followed ones. */
  readonly keys: readonly KeyModel[];
  readonly followed: Followed | null;
  /** What belongs to the followed item. */
  readonly marks: Marks;
  /** The cause that is being explained, and its steps in words. */
  readonly chain: Chain | null;
  readonly steps: readonly StepModel[];
}

/** It has no headline, because a story has its caption there. Null in a run without etcd. */
export function stackModel(view: Mirror, language: Language, options: StackOptions = {}): StackModel | null {
  const { etcd, lab, memberIds } = view;
  if (etcd === null) return null;
  const { member, followed = null, isStepping = false, showsEveryWrite = isStepping, source } = options;
  const store = storeOn(view, etcd, memberIds.find((id) => id === member) ?? defaultMember(view));
  const marks = marksOf(etcd, followed);
  const chain = chainOf(view, showsEveryWrite);
  return {
    cards: lab === null ? [] : clientModels(view, lab, { language, isStepping, source }),
    store,
    keys: keyCardsOn(view, lab === null ? withKeys(store.etcd, marks.key) : store.etcd, language.lang),
    followed,
    marks,
    chain,
    steps: chain === null ? [] : stepModels(chain, view, language),
  };
}

function withKeys(store: EtcdView, ids: ReadonlySet<string>): EtcdView {
  return { ...store, keys: new Map([...store.keys].filter(([id]) => ids.has(id))) };
}

/** @param store one member's store */
export function keyCardsOn(view: Mirror, store: EtcdView, lang: Lang): KeyModel[] {
  const { lab, etcd } = view;
  const facts = {
    ...storeFacts(store),
    queue: lab !== null && hasLock(lab) && !lab.isHolderUnknown ? lab.queue : null,
    isBehind: store.revision !== etcd?.revision,
    hasLeader: latestLeader(view) !== null,
  };
  return keyModels(facts, namingOf(view, lang));
}
