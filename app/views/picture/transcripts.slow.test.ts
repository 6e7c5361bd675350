/**
 * Each file in `transcripts/` has commands. Under each `show` stands what the whole stack then says, indented.
 * After an intended change, run this file with `-u`, and read the difference.
 */
import { expect, it } from "vitest";
import { loadLang } from "../../i18n/language.ts";
import { describeStack, playTranscript, TRANSCRIPTS } from "./testing.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

it.each(TRANSCRIPTS)("$name", async ({ path, text }) => {
  const output = await playTranscript(text, ({ view }, lang) => describeStack(view, lang));
  await expect(output).toMatchFileSnapshot(path);
});
