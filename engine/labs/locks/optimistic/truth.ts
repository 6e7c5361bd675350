/** @deprecated Import `oracle` from `oracle.ts`. */
export { oracle as truth } from "./oracle.ts";
