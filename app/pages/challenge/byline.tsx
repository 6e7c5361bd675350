import { useMessages } from "../../i18n/store.ts";
import { fingerprintOf } from "../../shared/challenge/file.ts";
import { CHALLENGE_MESSAGES } from "./messages.ts";

/** Lockstep has not checked an author's words, and a link may carry an altered copy of their challenge. */
export function AuthorsByline({ source }: { readonly source: object }) {
  const messages = useMessages(CHALLENGE_MESSAGES);
  return (
    <span>
      {messages.authors} · <span className="sr-only">{messages.fingerprint} </span>
      <code title={messages.fingerprint}>{fingerprintOf(source)}</code>
    </span>
  );
}
