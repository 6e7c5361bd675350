/** A compile-time check that the link schema covers every field of the engine's types. */
import type { GenericSchema, InferOutput } from "valibot";

/** Every nested field and string literal of `T`, such as `.etcd.quotaBytes` and `.timing=paper`. */
type Paths<T> = T extends string
  ? `=${T}`
  : T extends readonly (infer Item)[]
    ? Paths<Item>
    : T extends object
      ? { [Key in keyof T & string]-?: `.${Key}${"" | Paths<T[Key]>}` }[keyof T & string]
      : T extends null
        ? "=null"
        : never;

type Missing<T, Schema extends GenericSchema> = Exclude<Paths<T>, Paths<InferOutput<Schema>>>;

/**
 * A schema of `T` if `Schema` covers all its fields, even optional ones. Otherwise the error names the missing ones.
 */
export type Complete<T, Schema extends GenericSchema> = [Missing<T, Schema>] extends [never]
  ? GenericSchema<unknown, T>
  : { readonly forgotten: Missing<T, Schema> };
