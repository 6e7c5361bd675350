/** The list's second script. It follows the rows, so that it does not delay their first paint. */
import { initSearch } from "./results.ts";

initSearch();
