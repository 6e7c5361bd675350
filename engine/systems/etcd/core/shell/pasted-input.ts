/** Picks a running command's input from a paste, where it stands among printed prompts, results and further commands. */
import type { CommandReader, PastedLine } from "./command-reader.ts";
import type { ShellParts } from "./parts.ts";
import {
  COMMENT,
  PASSWORD_PROMPT,
  RESULT,
  SHOWN_PASSWORD,
  SUPPLIED_PASSWORD,
  TXN_HEADINGS,
  TXN_RESULT,
} from "./printed.ts";
import type { Keyboard, Wanted, WantedPassword } from "./stdin.ts";
import { INTERRUPT } from "./transcript.ts";

type Taken = ReturnType<Keyboard>;

/** The line is `input` or `output`, or it stays unread and the command gets the given value. */
type Verdict = "input" | "output" | NonNullable<Taken>;

const EMPTY_LINE: Verdict = { text: "\n", ended: false };
const END_OF_INPUT: Verdict = { text: "", ended: true };

export function takeInput(wanted: Wanted, reader: CommandReader, parts: ShellParts): Taken {
  const { rules, screen } = parts;
  const sifted = rules.siftsPastedInput ? sift(wanted, reader, parts) : "input";
  if (sifted !== "input") return sifted;
  const taken = reader.typed.take(rules.readsPastedInterrupt ? INTERRUPT : undefined);
  if (taken !== null && taken.text !== "") screen.echo("command", taken.text);
  return taken;
}

function sift(wanted: Wanted, reader: CommandReader, { screen }: ShellParts): Taken | "input" {
  if (wanted.is === "password") return passwordFrom(wanted, reader, screen);
  for (let line = reader.pastedLine(); line !== null; line = reader.pastedLine()) {
    const verdict =
      wanted.is === "txn" ? forTxn(line, wanted.part) : (wanted.is === "watch" ? forWatch : forValue)(line);
    if (verdict === END_OF_INPUT) screen.say({ rule: "input-ended", figures: {} });
    if (verdict !== "output") return verdict;
    line.skip();
  }
  return "input";
}

/** Articles often lose the empty line that ends each part. */
function forTxn({ text, kind }: PastedLine, part: number): Verdict {
  const heading = TXN_HEADINGS.findIndex((one) => one.test(text));
  if (heading >= 0) return heading > part ? EMPTY_LINE : "output";
  if (TXN_RESULT.test(text)) return part > 0 ? EMPTY_LINE : END_OF_INPUT;
  if (kind === "sure" || RESULT.test(text)) return part === TXN_HEADINGS.length - 1 ? EMPTY_LINE : END_OF_INPUT;
  return COMMENT.test(text) ? "output" : "input";
}

function forWatch({ text, kind, isAlone }: PastedLine): Verdict {
  if (/^(?:\$ )?(?:watch\s|progress$)/.test(text)) return "input";
  if (kind !== "other") return "command";
  return isAlone ? "input" : "output";
}

/** A value that is pasted by itself may be any text, such as a list of settings. */
function forValue({ text, kind, isNewPaste }: PastedLine): Verdict {
  const isCommand = isNewPaste ? kind === "sure" && /etcd[cu]tl\s/.test(text) : kind !== "other";
  return isCommand || (!isNewPaste && /^(?:OK|\^D.*|<?Ctrl[-+]D>?)$/i.test(text)) ? END_OF_INPUT : "input";
}

function passwordFrom(wanted: WantedPassword, reader: CommandReader, { say }: ShellParts["screen"]): Taken | "input" {
  const { prompt, user, known } = wanted;
  const entered = (password: string): Taken => ({ text: `${password}\n`, ended: false });
  let line = reader.pastedLine();
  for (; line?.text === ""; line = reader.pastedLine()) line.skip();
  const shown = PASSWORD_PROMPT.exec(line?.text ?? "")?.[1]?.trim();
  if (shown !== undefined) {
    line?.skip();
    if (prompt !== "again" && SHOWN_PASSWORD.test(shown)) return entered(shown);
    line = reader.pastedLine();
  }
  if (line !== null && isPassword(line, wanted)) return "input";
  const repeatsOwn = prompt === "again" && known === SUPPLIED_PASSWORD && reader.typed.first?.isTyped !== true;
  // Nothing follows the command, so the user can type the password.
  if (line === null && shown === undefined && !repeatsOwn) return "input";
  if (known === null) say({ rule: "password-supplied", figures: { user, password: SUPPLIED_PASSWORD } });
  else if (prompt === "login" || (!repeatsOwn && shown === undefined))
    say({ rule: "password-repeated", figures: { user } });
  return known === null ? { text: `${SUPPLIED_PASSWORD}\n`, ended: false, isSupplied: true } : entered(known);
}

/** A word after the command may also be its output, such as a key. */
function isPassword({ text, next, kind, isAlone }: PastedLine, { prompt, known }: WantedPassword): boolean {
  const isWord = /^\S+$/.test(text);
  if (text === known || (prompt === "new" && isWord && text === next)) return true;
  if (kind !== "other" || RESULT.test(text) || PASSWORD_PROMPT.test(text) || COMMENT.test(text)) return false;
  return isAlone || (isWord && (prompt === "line" || (prompt === "new" && PASSWORD_PROMPT.test(next))));
}
