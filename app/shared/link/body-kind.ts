/** Tells from the JSON of a link or a file what it contains. The JSON may be truncated, so it is not parsed. */

/** Quotation marks inside JSON strings are escaped, and a view's `story` is a string. */
export const hasStory = (json: string): boolean => /"story"\s*:\s*\{/.test(json);

/** Whether the run was shared from the whole-stack view. */
export const hasStack = (json: string): boolean => json.includes('"stack":true');

/** A run's JSON has no field of this name, except inside a request that a terminal sends. */
export const hasChallenge = (json: string): boolean => /"challenge"\s*:/.test(json) && !/"hash"\s*:/.test(json);
