/** Styles make more room for several servers, and for many. */
export const serverCountOf = (count: number): "many" | "several" | undefined =>
  count > 5 ? "many" : count > 3 ? "several" : undefined;
