/** The script in the head of Learn, the manual and the 404 page. */
import { startPage } from "./page.ts";

startPage();
