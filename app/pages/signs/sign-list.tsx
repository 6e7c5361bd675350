/** A lesson's signs, as plain elements that suit both its dialog and its static page. */
import { Fragment, type ReactNode } from "react";
import type { Lang } from "../../i18n/lang.ts";
import { inLang } from "../../i18n/messages.ts";
import { SIGN_MESSAGES } from "./messages.ts";
import { type LessonId, LESSONS, type Sign, SIGN_KINDS, SIGNS } from "./signs.ts";

interface Props {
  readonly lesson: LessonId;
  /** Renders a text in the reader's language, or on a static page in both. */
  readonly translate: (textIn: (lang: Lang) => string) => ReactNode;
}

export function SignList({ lesson, translate }: Props): ReactNode {
  const signs = SIGNS.filter(({ lessons }) => lessons.includes(lesson)).toSorted(
    (a, b) => a.lessons.length - b.lessons.length,
  );
  const item = ({ text, condition, lessons }: Sign): ReactNode => (
    <Fragment key={text}>
      <dt>
        <code translate="no">{text}</code>
      </dt>
      <dd>
        {translate((lang) => inLang(condition, lang))}{" "}
        {lessons.length > 1 && <small>{translate((lang) => SIGN_MESSAGES[lang].shared)}</small>}
      </dd>
    </Fragment>
  );
  return (
    <>
      <p>{translate((lang) => SIGN_MESSAGES[lang].source)}</p>
      <p>{translate((lang) => SIGN_MESSAGES[lang].clue + inLang(LESSONS[lesson].clue, lang))}</p>
      {SIGN_KINDS.map((kind) => (
        <Fragment key={kind}>
          <h3>{translate((lang) => SIGN_MESSAGES[lang].kinds[kind])}</h3>
          <dl>{signs.filter((sign) => sign.kind === kind).map(item)}</dl>
        </Fragment>
      ))}
    </>
  );
}
