/** A failure that the user can fix. Its message names the remedy and is printed without a stack trace. */
export class UserError extends Error {}

/**
 * @param {unknown} error
 * @returns {never}
 */
export function exitWith(error, code = 1) {
  console.error(error instanceof UserError ? error.message : error);
  process.exit(code);
}
