/** Guesses whether a program's source contains a password. Locks call their own values "token", so that word is no sign. */

const IN_URL = /:\/\/[^\s:/"'`]*:(?!\$\{)[^\s/@"'`]+@|[?&]password=(?!\$\{)[^\s&"'`]/i;
/** A string that is assigned to such a name, or is its fallback. */
const NAMED =
  /(?:password|passwd|passphrase|(?<![a-z])pass|pwd|secret)["'\]]*\s*(?::\s*string\s*=|[:=]|\?\?=?|\|\|=?)\s*["'`](?!\$\{)[^"'`]/i;
const AUTH_CALL = /\.auth\(\s*["'][^"']/;
const PRIVATE_KEY = /PRIVATE KEY-----/;

export const seemsToHavePassword = (source: string): boolean =>
  [IN_URL, NAMED, AUTH_CALL, PRIVATE_KEY].some((pattern) => pattern.test(source));
