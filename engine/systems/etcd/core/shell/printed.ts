/** The lines of etcdctl's dialogues, as a transcript shows them. etcd's own manual puts a `#` before its output. */

export const TXN_HEADINGS: readonly RegExp[] = [
  /^#?\s*compares:/,
  /^#?\s*success requests\b.*:/,
  /^#?\s*failure requests\b.*:/,
];
export const TXN_RESULT = /^#?\s*(?:SUCCESS|FAILURE)\b/;
export const TXN_REQUEST = /^(?:get|put|del)\s/;
export const COMMENT = /^(?:#|\/\/)/;
/** The group is what the author wrote after the prompt. */
export const PASSWORD_PROMPT = /^#?\s*(?:Password(?: of \S+?)?|Type password of \S+ again for confirmation)[:：](.*)$/i;
/** After a prompt, this is the password itself, and not a placeholder such as `****` or `xxx`. */
export const SHOWN_PASSWORD = /^(?!x+$)\w[!-~]*$/i;
/** The password that the console enters where a paste has none. */
export const SUPPLIED_PASSWORD = "lockstep";
/** The result of a command that has read from the keyboard. */
export const RESULT = /^(?:OK|SUCCESS|FAILURE|User \S+ created|Password updated|Error: .*)$/;
