// @ts-expect-error The package has no types.
const { deserialize, serialize } = require("@ungap/structured-clone");
const { unsupported } = require("../kernel.ts");

globalThis.structuredClone = (value, options) => {
  if (options?.transfer?.length) unsupported("The option transfer");
  try {
    return deserialize(serialize(value));
  } catch (error) {
    throw error instanceof TypeError ? new DOMException(error.message, "DataCloneError") : error;
  }
};
