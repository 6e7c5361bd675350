/** The headline of a run on etcd, or of any run with lock clients. The home page loads only the lock's rules. */
import type { HeadlineOf } from "./choose.ts";
import { lockHeadline } from "./lock-headline.ts";
import { storeHeadline } from "./store-headline.ts";

export const headlineOf: HeadlineOf = (view, ...rest) =>
  (view.lab === null ? storeHeadline : lockHeadline)(view, ...rest);
