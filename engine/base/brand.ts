declare const brand: unique symbol;

/** A nominal type: `T` at run time, but not interchangeable with other `T`s at compile time. */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };
